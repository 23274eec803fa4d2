// Chinese text that says where a service's data is.

import type { Whereabouts } from '../../data/incidents.ts';

export function whereaboutsText({ fate, place, machine }: Whereabouts): string {
  return {
    kept: `${place} 中的数据留在 ${machine} 上`,
    'in its container': `${place} 中的数据仍在 ${machine} 上的旧容器里`,
    'ends with its container': `${place} 中的数据已随 ${machine} 上的容器一起消失`,
    'volume removed': `${machine} 上的卷 ${place} 已被删除`,
    'disk erased': `${machine} 的磁盘已被清空，${place} 也随之消失`,
    emptied: `${machine} 上的 ${place} 已被清空`,
    'lost in a crash': `${machine} 崩溃时，${place} 中的文件还没有写入磁盘`,
    'under old hostname': `${machine} 上的数据按旧容器的主机名存放，而每个容器都会得到新的主机名`,
  }[fate];
}
