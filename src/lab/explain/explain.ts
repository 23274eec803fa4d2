// The entry point for explanations: takes a subject as a string and returns an explanation as data. It
// replays the run to do so, and leaves the original run unchanged.

import type { Service } from '../../simulation/model/objects.ts';
import { NegativeAnswer } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { compareStrings } from '../base/wording.ts';
import { causeOf } from '../observe/cause/cause-of.ts';
import { type Catalogue, english } from './catalogue/english.ts';
import { msg } from './catalogue/message.ts';
import { causeText } from './cause-text.ts';
import { type Draft, localize, withDetails } from './draft.ts';
import { chainOf, type Explanation } from './explanation.ts';
import { focusOf } from './focus.ts';
import { withForecast } from './future/forecast.ts';
import { explainPort } from './network/ports.ts';
import { requestsOf } from './network/recorded-requests.ts';
import { explainRequest } from './network/request.ts';
import { explainLastRoute, explainRequestRoute } from './network/request-route.ts';
import { explainSharedName, isShared, serviceNames, stackOf } from './network/service-names.ts';
import { explainNode, explainNodeId } from './nodes/node.ts';
import { withReturns } from './origins/availability.ts';
import { causesOf } from './origins/causes.ts';
import { withUnsimulatedCommands } from './origins/container-commands.ts';
import { withFaultsInForce } from './origins/faults-in-force.ts';
import { changeLink } from './origins/links.ts';
import { explainRemark, explainUndeployed } from './origins/remarks.ts';
import { recordOfSubject, withOtherSwarms } from './other-swarms.ts';
import { fitLine } from './phrases.ts';
import { explainWhere, explainWhyNot } from './placement/placement-queries.ts';
import { explainDiscarded } from './raft/discarded.ts';
import { electionCount, explainElection, explainLeader } from './raft/election.ts';
import { explainMessage, isMessageKind } from './raft/message.ts';
import { explainOpenEntry } from './raft/open-entry.ts';
import { explainOpenSplit, explainRefusal } from './raft/votes.ts';
import { type Note, RunRecord } from './record.ts';
import type { ReplayableRun } from './replay.ts';
import { pageOf } from './rule-page.ts';
import { withObstacleAfterRepair } from './services/after-repair.ts';
import { withData } from './services/data.ts';
import { countDetails } from './services/further-obstacles.ts';
import { latestOutage, slowStartDetails } from './services/outages.ts';
import { explainResource } from './services/resources.ts';
import { explainRemoved, explainService } from './services/service.ts';
import { explainStandalone, findStandalone } from './tasks/container.ts';
import { explainHistory } from './tasks/forgotten-tasks.ts';
import { isFinishedOneShot } from './tasks/own-exit.ts';
import { explainSlot } from './tasks/slot.ts';
import { findTask, isIdOf } from './tasks/task.ts';
import { explainTerm } from './terms.ts';
import { troubledServices, troubledSubjects } from './triage.ts';
import { explainUnknown, recordedServices } from './unknown-subject.ts';

/**
 * Explains a subject of a run. The subjects are:
 * - a task (`web.3`, or its ID), a node (`worker1`, or its ID), a service (`web`), a container, a network, a config, a secret,
 *   a volume or a port (`8080`, `53/udp`);
 * - a stack, or the empty string for the whole swarm: whatever is or was wrong in it;
 * - `election`, `election 2`, `leader`, `last` (the last change), or `request` (the last one that failed);
 * - `vote` (the last one that was refused), or `discarded` (the last Raft entry that was overwritten);
 * - `entry`: the newest Raft entry that a manager does not know to be committed;
 * - a term of the course, such as `overlay` or `what is a leader`; `terms` lists them;
 * - `request route`: the way that the last request took; `history web.3`: how many tasks of a slot are listed;
 * - `placement web.3`: why a task is on its node, or on none;
 * - `why-not worker2 for web.3`: why it is not on another node;
 * - for a global service, `placement agent` (which nodes have tasks) and `why-not worker2 for agent`;
 * - for the playground, `message vote? 4711 manager2` (a message, identified by the event that sent it) and
 * `request client/12` (the route of a request).
 * @throws ScenarioFailure if the run has no such subject
 */
export function explain(run: ReplayableRun, subject: string): Explanation {
  return explainIn(RunRecord.of(run), subject);
}

/** Like `explain`, for a run that is already recorded, so that several questions cost one replay. */
export function explainIn(record: RunRecord, subject: string, catalogue: Catalogue = english): Explanation {
  return localize(draftExplanation(record, subject, catalogue), catalogue);
}

/**
 * Explains a subject with messages that can be rendered in any language.
 * @param catalogue the language of the error for an unknown subject
 */
export function draftExplanation(run: RunRecord, subject: string, catalogue: Catalogue = english): Draft {
  const record = recordOfSubject(run, subject.trim());
  const direct = (record.since === undefined ? find : findInPartialRecord)(record, subject.trim());
  const showsNoProblem = direct === undefined || direct.isWell === true;
  // The user may then be asking about a command that failed or printed a warning (a "remark").
  const found = (showsNoProblem ? explainRemark(record, subject.trim(), direct) : undefined) ?? direct;
  if (found !== undefined)
    return withRulePage(
      withUnsimulatedCommands(
        record,
        withData(
          record,
          subject.trim(),
          withFaultsAndForecast(
            record,
            subject.trim(),
            withOutage(record, withOtherSwarms(record, withReturns(record, found))),
          ),
        ),
      ),
    );
  const definition = explainTerm(subject.trim());
  if (definition !== undefined) return definition;
  throw new NegativeAnswer(whyUnknown(record, subject, catalogue));
}

function whyUnknown(record: RunRecord, subject: string, catalogue: Catalogue): string {
  const name = JSON.stringify(subject);
  if (record.since !== undefined) return catalogue.subjectBeforeLoad(formatTime(record.since), name);
  const now = formatTime(record.world.now);
  if (subject === 'discarded') return catalogue.noDiscardedEntry(now);
  if (subject === 'entry') return catalogue.noOpenEntry(now);
  if (subject === 'request' || subject === 'request route') return catalogue.noRequestYet(now);
  return catalogue.unknownSubject(now, name, catalogue.list(subjects(record), 40));
}

/** Adds the parts that do not depend on the cause: the active faults, and what happens next. */
function withFaultsAndForecast(record: RunRecord, subject: string, found: Draft): Draft {
  const [, placed] = /^(?:placement|why-not \S+ for) (.+)$/.exec(subject) ?? [];
  // The focus is the object to make a forecast for. The name of a container stands for its task.
  const focus = focusOf(record, placed ?? subject) ?? focusOf(record, found.subject);
  // Make no forecast for a placement that has already been decided.
  const isPast = placed !== undefined && found.nodes?.some(({ chosen }) => chosen) === true;
  return focus === undefined || isPast
    ? withFaultsInForce(record, undefined, found)
    : withForecast(record, focus, withFaultsInForce(record, focus, found));
}

function withOutage(record: RunRecord, found: Draft): Draft {
  const service = record.state()?.findByName('service', found.subject);
  const outage = service && latestOutage(record, service);
  return withDetails(
    { ...found, ...(outage && { outage }) },
    service ? slowStartDetails(record, service) : [],
  );
}

function withRulePage(explanation: Draft): Draft {
  const { rule } = explanation;
  return rule === undefined
    ? explanation
    : { ...explanation, rule: { ...rule, page: pageOf(rule.reference) } };
}

/**
 * Explains a subject in a saved world that was started by another release of swarmlab. The cause may lie in
 * that first part of the run, which cannot be replayed.
 */
function findInPartialRecord(record: RunRecord, subject: string): Draft | undefined {
  try {
    return find(record, subject);
  } catch {
    // The explainers may throw if the start of the record is missing. Fall back on `causeOf`, which needs no
    // history.
    const isKnown = subject === 'leader' || record.state()?.findByName('service', subject) !== undefined;
    const cause = isKnown ? causeOf(record.swarm, { service: subject }) : undefined;
    return cause && { subject, line: causeText(cause).line, chain: [] };
  }
}

/** All subjects that can be explained by name. */
export function subjects(record: RunRecord): readonly string[] {
  const tasks = new Set<string>();
  for (const { event } of record.changesOf('task')) {
    if (event.action === 'create' && event.after.serviceId !== '') tasks.add(record.taskName(event.after));
  }
  const nodes = record.world.hostNames().filter((host) => record.nodeId(host) !== undefined);
  const services = [...(record.state()?.list('service') ?? [])].map(({ spec }) => spec.name);
  const elections = Array.from({ length: electionCount(record) }, (_, i) => `election ${i + 1}`);
  const requests = requestsOf(record).length > 0 ? ['request'] : [];
  const has = (kind: Note['note']['kind']): boolean => record.notes.some(({ note }) => note.kind === kind);
  return [
    'leader',
    'election',
    ...elections,
    'last',
    ...(has('raft.refused') ? ['vote'] : []),
    ...(has('raft.discarded') ? ['discarded'] : []),
    ...requests,
    ...nodes,
    ...services,
    ...new Set(record.standalone.all.map(({ container }) => container.config.name)),
    ...[...tasks].sort(compareStrings),
  ];
}

function find(record: RunRecord, subject: string): Draft | undefined {
  if (subject === '')
    return (
      explainFirst(record, troubledSubjects(record)) ?? {
        ...explainLast(record),
        line: msg('nothingWrong'),
        isWell: true,
      }
    );
  if (subject === 'leader') return explainLeader(record);
  if (subject === 'last') return explainLast(record);
  if (subject === 'request') return explainRequest(record);
  if (subject === 'request route') return explainLastRoute(record) ?? explainRequest(record);
  const [, slot] = /^history (.+)$/.exec(subject) ?? [];
  if (slot !== undefined) return explainHistory(record, slot);
  const [, requestKey] = /^request (\S+\/\d+)$/.exec(subject) ?? [];
  if (requestKey !== undefined) return explainRequestRoute(record, requestKey);
  const [, kind = '', sent, to = ''] = /^message (\S+) (\d+) (\S+)$/.exec(subject) ?? [];
  if (isMessageKind(kind)) return explainMessage(record, { kind, sent: Number(sent), to });
  const [, placementSubject] = /^placement (.+)$/.exec(subject) ?? [];
  if (placementSubject !== undefined) return explainWhere(record, placementSubject);
  const [, host, target] = /^why-not (\S+) for (.+)$/.exec(subject) ?? [];
  if (host !== undefined && target !== undefined) return explainWhyNot(record, host, target);
  const [, number] = /^election(?: (\d{1,9}))?$/.exec(subject) ?? [];
  if (number !== undefined) return explainElection(record, Number(number));
  if (subject === 'election')
    return explainOpenSplit(record, subject) ?? explainElection(record, electionCount(record));
  if (record.world.hostNames().includes(subject)) return explainNode(record, subject);
  const service =
    record.state()?.findByName('service', subject) ??
    recordedServices(record).findLast(({ spec }) => spec.name === subject);
  if (service !== undefined) return explainNamedService(record, service);
  return (
    explainNodeId(record, subject) ??
    explainSlot(record, findTask(record, subject)) ??
    explainContainer(record, subject) ??
    explainResource(record, subject) ??
    explainRemoved(record, subject) ??
    explainPort(
      record,
      subject,
      (publisher) =>
        explainUnknown(record, 'service', publisher.id, publisher.spec.name) ??
        explainService(record, publisher),
    ) ??
    (subject === 'vote' ? explainRefusal(record) : undefined) ??
    explainOpenEntry(record, subject === 'entry' ? undefined : subject) ??
    explainDiscarded(record, subject === 'discarded' ? undefined : subject) ??
    explainStack(record, subject) ??
    explainAlias(record, subject)
  );
}

/** A finished one-shot service counts as healthy. A healthy service that the last deploy did not reach is reported. */
function explainNamedService(record: RunRecord, service: Service): Draft {
  const unknown = explainUnknown(record, 'service', service.id, service.spec.name);
  if (unknown !== undefined) return withObstacleAfterRepair(record, service, unknown);
  const [own, state] = [explainService(record, service), record.state()];
  const draft = own.isWell ? own : withObstacleAfterRepair(record, service, own);
  const found = withDetails(
    draft,
    state ? countDetails(record, { swarm: record.swarm, state, service }) : [],
  );
  const rated: Draft = isFinishedOneShot(record, service)
    ? { ...found, isWell: true, isNoteworthy: true }
    : found;
  return (rated.isWell && explainUndeployed(record, service, rated)) || rated;
}

/** Explains the first subject, and names the others. */
function explainFirst(record: RunRecord, [first, ...others]: readonly string[]): Draft | undefined {
  const found = first === undefined ? undefined : find(record, first);
  return found && others.length > 0 ? { ...found, others } : found;
}

function explainStack(record: RunRecord, stack: string): Draft | undefined {
  const services =
    record
      .state()
      ?.list('service')
      .filter((service) => stackOf(service) === stack) ?? [];
  const [newest] = services.toSorted((a, b) => b.meta.version - a.meta.version);
  if (newest === undefined) return undefined;
  const trouble = explainFirst(record, troubledServices(record, services));
  return (
    trouble ?? {
      subject: stack,
      line: msg('stackWell', stack),
      chain: explainService(record, newest).chain,
      isWell: true,
    }
  );
}

/** Explains a service by the name that its clients use, such as `db` for `shop_db`. */
function explainAlias(record: RunRecord, alias: string): Draft | undefined {
  if (explainTerm(alias) !== undefined) return undefined;
  const names = serviceNames(record).filter(({ name }) => name === alias);
  const shared = names.find(isShared);
  if (shared !== undefined) return explainSharedName(record, shared);
  const [service, another] = new Set(names.flatMap(({ services }) => services));
  return service && another === undefined ? explainNamedService(record, service) : undefined;
}

/** Explains a container by its name or ID in `docker ps`. A task's container is explained as the task. */
function explainContainer(record: RunRecord, subject: string): Draft | undefined {
  const standalone = findStandalone(record, subject);
  if (standalone !== undefined) return explainStandalone(record, standalone);
  const owner = record.changesOf('task').find(({ event }) => {
    if (event.action === 'remove') return false;
    const id = event.after.status.container?.id ?? '';
    return subject.endsWith(`.${event.id}`) || (id !== '' && isIdOf(subject, id));
  });
  return owner && explainSlot(record, findTask(record, owner.event.id));
}

/** Explains the last committed change that has a description. */
function explainLast(record: RunRecord): Draft {
  const last = record.changes.findLast((change) => changeLink(record, change) !== undefined);
  const link = last && changeLink(record, last);
  if (last === undefined || link === undefined)
    return { subject: 'last', line: msg('noChangeRecorded'), chain: [] };
  return {
    subject: 'last',
    line: fitLine(link.sentence, msg('lastChangeAt', formatTime(last.at))),
    chain: chainOf(causesOf(record, last)),
  };
}
