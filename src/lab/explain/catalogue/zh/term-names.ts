// The Chinese names by which a user may ask for a term, including those that the course avoids.

import type { CourseTerm } from '../en/terms.ts';
import { terms } from './terms.ts';

const aliases: Readonly<Partial<Record<CourseTerm, readonly string[]>>> = {
  machine: ['节点', '节点 ID'],
  container: ['容器'],
  slot: ['任务历史'],
  mode: ['模式'],
  constraint: ['标签'],
  availability: ['排空', '可用性'],
  port: ['目标端口'],
  mesh: ['ingress 模式'],
  balancer: ['外部负载均衡器'],
  network: ['覆盖网络'],
  dns: ['服务发现'],
  proxy: ['代理'],
  staleEndpoint: ['端点'],
  secret: ['轮换'],
  healthCheck: ['启动期'],
  election: ['选举超时'],
  counterexample: ['收缩'],
  uncommitted: ['未提交的'],
};

/** A term's own name has the English one in brackets. */
export function chineseNamesOf(term: CourseTerm): readonly string[] {
  return [terms.termName(term).replace(/（.*/, ''), ...(aliases[term] ?? [])];
}
