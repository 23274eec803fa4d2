// Reports that a service's last update took the harmful side of a race, and suggests a setting that avoids the race.
// The setting is tested in a replay that adds it to the update command.

import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { namespaceLabel } from '../../../simulation/docker/compose/convert/namespace.ts';
import { minute } from '../../../simulation/model/duration.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { percentOf, races, type ServiceRace, serviceRaces } from '../../../simulation/model/races.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import type { JournalEntry } from '../../../simulation/sim/event.ts';
import type { SpecEdit } from '../../fixes/catalogue.ts';
import { createFlags } from '../../fixes/forms.ts';
import { remediesAgainst } from '../../fixes/remedies.ts';
import { msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { withLeak } from '../nodes/leaked-dispatcher.ts';
import { linkAt } from '../origins/links.ts';
import { type RunRecord, stateOf } from '../record.ts';

/** How much longer than the real update its replay may take. */
const extraTime = 2 * minute;

export function withRace(record: RunRecord, service: Service, draft: Draft): Draft {
  const command = lastUpdateCommand(record, service);
  const { name } = service.spec;
  let found = draft;
  for (const race of serviceRaces) {
    const harm = record.world.races.lastHarm(race, name);
    if (command === undefined || harm === undefined || harm.at < command.at) continue;
    const link = linkAt({ at: harm.at, seq: harm.event }, 'updater', msg('takesHarmfulSide', race));
    const { edit } =
      remediesAgainst(race, command.spec).find((each) => avoids(record, command, each.edit, race, harm.at)) ??
      {};
    // No command is offered, because any change of the service would resume a paused update.
    const advice = edit && { text: msg('avoidRace', race, createFlags(command.spec, edit)) };
    found = {
      ...found,
      chain: chainOf(found.chain, [{ ...link, root: 'draw', facts: { race } }]),
      rule: sourceRule(races[race].rule, msg('ruleRace', race, percentOf(harm))),
      ...(advice && { youCan: [...(found.youCan ?? []), advice] }),
    };
  }
  return withLeak(record, service, withDeployOrder(record, service, found));
}

/** Reports that a deploy stopped before it reached the service, because of the order in which it took the services. */
function withDeployOrder(record: RunRecord, { id, spec }: Service, draft: Draft): Draft {
  const { name: race, rule } = races['deploy-order'];
  const stack = new Map(spec.labels).get(namespaceLabel) ?? '';
  const harm = record.run.races?.lastHarm(race, stack);
  const event = harm && record.events.findLast(({ at }) => at <= harm.at);
  if (harm === undefined || event === undefined) return draft;
  const changes = record.historyOf('service', id).filter(({ at }) => at > harm.at);
  if (changes.some(({ origin }) => origin?.job.reactor === 'control')) return draft;
  const link = linkAt(event, 'deploy', msg('takesOtherOrder', stack));
  return {
    ...draft,
    chain: chainOf(draft.chain, [{ ...link, facts: { race } }]),
    rule: sourceRule(rule, msg('ruleRace', race, percentOf(harm))),
  };
}

interface UpdateCommand {
  /** Its index in the journal. */
  readonly position: number;
  readonly at: number;
  readonly spec: ServiceSpec;
  readonly edited: (edit: SpecEdit) => JournalEntry<SwarmTypes>;
}

function lastUpdateCommand({ world }: RunRecord, { id }: Service): UpdateCommand | undefined {
  for (let position = world.journal.length - 1; position >= 0; position--) {
    const entry = world.journal[position];
    if (entry === undefined) break;
    const { input, at } = entry;
    if (input.kind !== 'command' || input.body.kind !== 'node.call') continue;
    const [body, call] = [input.body, input.body.call];
    if (call.method !== 'service.update' || call.serviceId !== id) continue;
    const edited = (edit: SpecEdit): JournalEntry<SwarmTypes> => ({
      ...entry,
      input: { ...input, body: { ...body, call: { ...call, spec: edit(call.spec) } } },
    });
    return { position, at, spec: call.spec, edited };
  }
  return undefined;
}

/** Whether the edited update comes to an end without meeting the race. */
function avoids(
  record: RunRecord,
  command: UpdateCommand,
  edit: SpecEdit,
  race: ServiceRace,
  harmAt: number,
): boolean {
  const { journal } = record.world;
  const edited = journal.with(command.position, command.edited(edit));
  const world = record.worldBefore(command.at).fork();
  // A loaded world whose programs had to restart cannot be replayed from before its load.
  if (world.now > command.at) return false;
  world.races.forgetMeetings();
  world.schedule(edited.filter(({ at }) => at >= command.at && at <= harmAt));
  world.runUntil(harmAt + extraTime);
  const { name } = command.spec;
  const status = stateOf(world)?.findByName('service', name)?.updateStatus?.state ?? 'updating';
  const hasEnded = status !== 'updating' && status !== 'rollback_started';
  return hasEnded && !world.races.met.some((met) => met.name === race && met.subject === name);
}
