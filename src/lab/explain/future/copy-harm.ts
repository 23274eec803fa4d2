// Checks a copy of the world for harm that a remedy has done there (harm.ts), and formats the result as messages.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { clearFaults } from '../../../simulation/faults/repair.ts';
import type { DataObserver } from '../../observe/data/observer.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { RunRecord } from '../record.ts';
import { TrialConsole } from './console.ts';
import { type Aftermath, type Harm, harmByChance, harmOf, pinsAgainst } from './harm.ts';
import { futureOf } from './look-ahead.ts';
import { type LossTrial, lossTrialIn, settle } from './machine-loss.ts';
import { standingOf } from './standing.ts';
import { remedyStep } from './steps.ts';
import type { RemedyStep } from './trial.ts';

/** Returns a clause for each harm, and variants of the remedy that may avoid it by pinning services to machines. */
export function harmInCopy(
  record: RunRecord,
  untouched: SwarmWorld,
  fixed: { readonly world: SwarmWorld; readonly data: DataObserver },
  steps: readonly RemedyStep[],
): { readonly harm: readonly Message[]; readonly pinned: readonly (readonly RemedyStep[])[] } {
  const copied = steps.flatMap(({ copies }) => copies ?? []);
  const isRepair = steps.every(({ command }) => command === undefined);
  const aftermathOf = (world: SwarmWorld, { uses }: DataObserver): Aftermath => ({
    // If the steps only undo faults, ignore lost anonymous volumes: the machine has to return at some time anyway.
    data: uses.filter(({ source }) => !copied.includes(source) && !(isRepair && source === '')),
    services: () =>
      (record.state()?.list('service') ?? []).flatMap(({ id }) => standingOf(record, world, id) ?? []),
    lossTrial: () => (isRepair ? undefined : lossTrialAfterRepair(world)),
  });
  const [without, changed] = [
    aftermathOf(untouched, futureOf(record).data),
    aftermathOf(fixed.world, fixed.data),
  ];
  const harms = [
    ...harmOf(without, changed),
    ...(changed.data.length > 0 ? timingHarms(without, changed) : []),
  ];
  const pins = [...pinsAgainst(harms)].flatMap(([service, host]) => pinStep(record, service, host) ?? []);
  // Try the pins both before and after the steps, because a rollback would undo an earlier pin. A later pin can race
  // against a task that the steps move, and is then only a last resort.
  const isRace = harms.some(({ kind }) => kind === 'data by chance');
  const laterPins = pins.map((pin): RemedyStep => (isRace ? { ...pin, isLastResort: true } : pin));
  const later = harms.some(({ kind }) => kind === 'data left') ? [] : [[...steps, ...laterPins]];
  return {
    harm: harms.flatMap((harm) => clauseOf(harm) ?? []),
    pinned: pins.length > 0 ? [[...pins, ...steps], ...later] : [],
  };
}

function timingHarms(without: Aftermath, changed: Aftermath): readonly Harm[] {
  const earlier = without.services?.() ?? [];
  return (changed.services?.() ?? []).flatMap((after) => {
    const before = earlier.find(({ service }) => service.id === after.service.id);
    return before === undefined ? [] : harmByChance(before, after, changed.data);
  });
}

const lossTrials = new WeakMap<SwarmWorld, LossTrial | undefined>();

function lossTrialAfterRepair(world: SwarmWorld): LossTrial | undefined {
  if (!lossTrials.has(world)) {
    const { swarm } = new TrialConsole(world.fork());
    clearFaults(swarm);
    settle(swarm);
    lossTrials.set(world, lossTrialIn(swarm));
  }
  return lossTrials.get(world);
}

function clauseOf(harm: Harm): Message | undefined {
  if (harm.kind === 'missing tasks') return msg('stopsTasks', harm.service, harm.missing, harm.of);
  if (harm.kind === 'further database') return msg('addsDatabase', harm.service);
  if (!('use' in harm)) return undefined;
  const { service, source, path } = harm.use;
  if (source === '') return msg('losesAnonymousVolume', service, path);
  if (!('from' in harm)) return msg('splitsData', service, source, harm.kind === 'second writer');
  const id = (
    { 'data left': 'leavesData', 'data at risk': 'risksData', 'data by chance': 'mayLeaveData' } as const
  )[harm.kind];
  return msg(id, service, harm.to, source, harm.from);
}

/** The command does not wait, because the service may converge only after the other steps. */
function pinStep(record: RunRecord, name: string, host: string): RemedyStep | undefined {
  const service = record.state()?.findByName('service', name);
  const step = service && remedyStep(record, service, 'pinToData', host);
  return step && { ...step, command: step.command.replace(' update ', ' update --detach ') };
}
