// What can be done to a thing in the picture: words for people, and the line that does it.

import { computed } from '@preact/signals';
import type { MachinePicture, ServicePicture } from '../../../observe/view-model.ts';
import { machines, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

export interface Deed {
  readonly what: string;
  readonly line: string;
  /** The machine at which it must be typed; default: any that can do it. */
  readonly at?: string;
  /** It breaks something. */
  readonly breaks?: boolean;
}

export function deedsOf(name: string): readonly Deed[] {
  const machine = machines.value.find((each) => each.name === name);
  return machine === undefined ? [] : deedsOfMachine(machine);
}

function deedsOfMachine({ name, truth, role, availability }: MachinePicture): readonly Deed[] {
  const { deeds } = texts.value;
  const why: Deed = { what: deeds.why(name), line: `lab explain ${name}` };
  if (truth === 'off') return [{ what: deeds.restart(name), line: `lab restart ${name}` }, why];
  if (truth === 'frozen') return [{ what: deeds.resume(name), line: `lab resume ${name}` }, why];
  return [
    { what: deeds.crash, line: `lab crash ${name}`, breaks: true },
    truth === 'cut'
      ? { what: deeds.heal, line: 'lab heal' }
      : { what: deeds.isolate, line: `lab isolate ${name}`, breaks: true },
    { what: deeds.freeze, line: `lab pause ${name}`, breaks: true },
    ...(role === 'none' ? [] : [availabilityDeed(name, availability)]),
    why,
  ];
}

/** What can be done to a task, by its ID. */
export function deedsOfTask(id: string): readonly Deed[] {
  const { deeds } = texts.value;
  for (const { name: at, tasks, truth } of machines.value) {
    const task = tasks.find((each) => each.id === id);
    if (task === undefined) continue;
    return [
      ...(task.state === 'running' && truth === 'on'
        ? [{ what: deeds.kill, line: `docker kill $(docker ps -q -f name=${task.name})`, at, breaks: true }]
        : []),
      { what: deeds.logs, line: `docker service logs ${task.name.replace(/\.\d+$/, '')}` },
    ];
  }
  return [];
}

function availabilityDeed(name: string, availability: MachinePicture['availability']): Deed {
  const { deeds } = texts.value;
  return availability === 'active'
    ? { what: deeds.drain, line: `docker node update --availability drain ${name}` }
    : { what: deeds.activate(name), line: `docker node update --availability active ${name}` };
}

export function deedsOfService(service: ServicePicture): readonly Deed[] {
  const { deeds } = texts.value;
  const { name, mode, wanted, image, update } = service;
  const more = wanted < 5 ? wanted + 2 : wanted + 5;
  return [
    ...(mode === 'replicated'
      ? [
          { what: deeds.scale(name, more), line: `docker service scale ${name}=${more}` },
          ...(wanted > 1
            ? [{ what: deeds.scale(name, wanted - 1), line: `docker service scale ${name}=${wanted - 1}` }]
            : []),
        ]
      : []),
    update === undefined
      ? { what: deeds.update, line: `docker service update --image ${nextImage(image)} ${name}` }
      : { what: deeds.rollback(name), line: `docker service rollback ${name}` },
    ...loadOf(service),
    { what: deeds.tasks, line: `docker service ps ${name}` },
    { what: deeds.logs, line: `docker service logs ${name}` },
    { what: deeds.why(name), line: `lab explain ${name}` },
    { what: deeds.remove(name), line: `docker service rm ${name}`, breaks: true },
  ];
}

/** Requests from outside. Every machine takes them, and it is best seen at one that has no task of the service. */
function loadOf({ id, name, ports: [port] }: ServicePicture): readonly Deed[] {
  const able = machines.value.filter(({ truth, role }) => truth === 'on' && role !== 'none');
  const machine = able.find(({ tasks }) => !tasks.some(({ service }) => service === id)) ?? able.at(-1);
  if (port === undefined || machine === undefined) return [];
  const line = `lab load ${machine.name}:${port} --rate 5 --for 1m`;
  return [{ what: texts.value.deeds.load(name), line }];
}

/** An image with the tag after this one: `nginx:1.28` is followed by `nginx:1.29`. */
function nextImage(image: string): string {
  const tag = /^(.*:)(.*?)(\d+)(\D*)$/.exec(image.replace(/@.*/, ''));
  if (tag === null || tag[1]?.includes('/') === undefined) return `${image.replace(/[@:][^/]*$/, '')}:2`;
  const [, name = '', before = '', number = '0', after = ''] = tag;
  return `${name}${before}${Number(number) + 1}${after}`;
}

let triedLast: readonly Deed[] = [];

/** What is worth trying now; the same object while it is the same. */
export const tries = computed(() => {
  const next = thingsToTry();
  if (JSON.stringify(next) !== JSON.stringify(triedLast)) triedLast = next;
  return triedLast;
});

/** The way out of trouble first. */
function thingsToTry(): readonly Deed[] {
  const { deeds } = texts.value;
  const picture = swarm.value;
  const all = machines.value;
  const first = all[0];
  if (picture === undefined || first === undefined) return [];
  if (picture.managers.length === 0) return [{ what: deeds.initSwarm, line: 'docker swarm init' }];
  const off = all.find(({ truth }) => truth === 'off');
  const cut = all.some(({ truth }) => truth === 'cut');
  const drained = all.find(({ availability }) => availability !== 'active');
  const paused = picture.services.find(({ update }) => update === 'paused');
  const service = picture.services.find(({ mode }) => mode === 'replicated');
  const worker = all.findLast(
    ({ role, truth, availability }) => role === 'worker' && truth === 'on' && availability === 'active',
  );
  const can: (Deed | undefined)[] = [
    paused && { what: deeds.rollback(paused.name), line: `docker service rollback ${paused.name}` },
    off && { what: deeds.restart(off.name), line: `lab restart ${off.name}` },
    cut ? { what: deeds.heal, line: 'lab heal' } : undefined,
    service === undefined
      ? {
          what: deeds.createWeb,
          line: 'docker service create --name web --replicas 5 --publish 80:80 nginx:1.28',
        }
      : {
          what: deeds.scale(service.name, service.wanted + 5),
          line: `docker service scale ${service.name}=${service.wanted + 5}`,
        },
    service && loadOf(service)[0],
    picture.leader === undefined
      ? undefined
      : { what: deeds.crashLeader, line: `lab crash ${picture.leader}`, breaks: true },
    service === undefined || paused !== undefined ? undefined : badUpdate(service),
    drained && {
      what: deeds.activate(drained.name),
      line: `docker node update --availability active ${drained.name}`,
    },
    service === undefined || worker === undefined || drained !== undefined
      ? undefined
      : { what: deeds.drainMachine, line: `docker node update --availability drain ${worker.name}` },
    service === undefined && worker !== undefined
      ? { what: deeds.crashMachine(worker.name), line: `lab crash ${worker.name}`, breaks: true }
      : undefined,
  ];
  return can.filter((deed) => deed !== undefined).slice(0, 5);
}

function badUpdate({ name, image }: ServicePicture): Deed {
  const next = nextImage(image);
  return {
    what: texts.value.deeds.badImage,
    line: `lab image ${next} --exit 1 --after 2s && docker service update --image ${next} ${name}`,
  };
}
