// The headline in English.

import { whereaboutsText } from '../../../../../lab/observe/catalogue/en/data.ts';
import { capital, few, list, many } from '../../../../../lab/observe/catalogue/en/format.ts';
import { entryRange, votesText } from '../../../../../lab/observe/raft/text.ts';
import type { OutageView, Shortage } from '../../../../../lab/observe/view-model/view-model.ts';
import type { Headline, Members } from '../../diagram/headline.ts';
import { seconds } from './format.ts';

function sentences(...parts: readonly (string | undefined)[]): string {
  return parts.filter((part) => part !== undefined).join(' ');
}

function membersUp({ managers, machines }: Members): string {
  return `${capital(many(machines, 'node'))} ${machines === 1 ? 'is' : 'are'} up, with ${many(managers, 'manager')}.`;
}

function runningCount({ running, wanted }: { readonly running: number; readonly wanted: number }): string {
  return `${running} of ${wanted} ${wanted === 1 ? 'task' : 'tasks'} ${running === 1 || wanted === 1 ? 'runs' : 'run'}.`;
}

function outageText({ state, machines }: OutageView): string {
  const names = list(machines);
  const [is, has] = machines.length === 1 ? ['is', 'has'] : ['are', 'have'];
  const texts = {
    off: `${names} ${has} no power`,
    stopped: `Docker is stopped on ${names}`,
    frozen: `${names} ${is} frozen`,
    locked: `${names} ${is} locked`,
    cut: `${names} ${is} cut off`,
    down: `${names} ${is} marked as down`,
  };
  return texts[state];
}

function outagesText(outages: readonly OutageView[]): string {
  return outages.map(outageText).join(', and ');
}

/** What is wrong with the nodes; undefined if nothing is. */
function nodeTrouble({ outages, oldNodes }: Members): string | undefined {
  if (outages.length > 0) return `${outagesText(outages)}.`;
  if (oldNodes.length === 0) return undefined;
  return oldNodes.length === 1
    ? `An old entry of ${list(oldNodes)} is still listed.`
    : `Old entries of ${list(oldNodes)} are still listed.`;
}

/** Why a service is down, and details that are too long for a heading. */
function downReason(shortage: Shortage): readonly [reason: string, details?: string] {
  switch (shortage.why) {
    case 'lost':
      return [outagesText(shortage.outages)];
    case 'unhealthy':
      return ['its health check fails', `The check is “${shortage.command}”.`];
    case 'rejected':
      return ['its tasks were rejected', `${capital(shortage.error)}.`];
    default:
      return [briefReasons[shortage.why]];
  }
}

const briefReasons = {
  pending: 'no node fits',
  stranded: 'its node has left',
  paused: 'it is paused',
  'not restarted': 'it is not restarted',
  restarting: 'its tasks exit',
  stopped: 'its tasks have stopped',
  unallocated: 'it has no network address',
  checking: 'it is starting',
  starting: 'it is starting',
};

function missingReason(shortage: Shortage, running: number): string {
  switch (shortage.why) {
    case 'pending':
      return `${capital(many(shortage.tasks, 'task'))} ${shortage.tasks === 1 ? 'is' : 'are'} pending: no node fits.`;
    case 'lost':
      return `${outagesText(shortage.outages)}.`;
    case 'stranded':
      return 'Tasks are assigned to a node that has left.';
    case 'paused':
      return 'A container is paused.';
    case 'unhealthy':
      return `The health check “${shortage.command}” fails.`;
    case 'rejected':
      return `Tasks were rejected. ${capital(shortage.error)}.`;
    case 'restarting':
      return 'Tasks have exited and are being replaced.';
    case 'not restarted':
      return 'Tasks have exited, and their restart policy allows no replacement.';
    case 'stopped':
      return 'Tasks have stopped.';
    case 'unallocated':
      return 'Tasks wait for a network address.';
    case 'checking':
      return 'A task counts as running once its health check passes.';
    case 'starting':
      return running === 0 ? 'Tasks are starting.' : 'The others are starting.';
  }
}

/** The sentence about the rest of the swarm, below a headline about data. */
function otherTrouble(rest: Headline): string | undefined {
  return rest.what === 'well' ? nodeTrouble(rest) : headlineTexts.headline(rest)[0];
}

export const headlineTexts = {
  ofServices: (names: readonly string[], head: string) =>
    `${list(names)}: ${head.charAt(0).toLowerCase()}${head.slice(1)}`,
  headline: (fact: Headline): readonly [head: string, more: string] => {
    switch (fact.what) {
      case 'without data': {
        const { lacks, rest } = fact;
        const slots = list(lacks.map(({ slot }) => slot));
        const where = whereaboutsText(lacks[0].data);
        const isOne = lacks.length === 1;
        // The clause may begin with a name, which keeps its case.
        const first = isOne ? where.replace(/^the /, 'The ') : `For ${lacks[0].slot}, ${where}`;
        return [
          `${slots} ${isOne ? 'runs without its' : 'run without their'} data.`,
          sentences(`${first}.`, otherTrouble(rest)),
        ];
      }
      case 'data back':
        return [`${fact.slot} has its data again, on ${fact.machine}.`, nodeTrouble(fact) ?? membersUp(fact)];
      case 'no swarm':
        return [
          'There is no swarm yet.',
          `${capital(many(fact.machines, 'machine'))} wait${fact.machines === 1 ? 's' : ''} for docker swarm init.`,
        ];
      case 'no manager':
        return ['No manager is available.', 'Running tasks keep running. Nothing can be changed.'];
      case 'swarms':
        return [
          `There are ${many(fact.count, 'swarm')}.`,
          `Each has its own managers and services.${fact.withoutQuorum === 0 ? '' : ` ${capital(few(fact.withoutQuorum))} ${fact.withoutQuorum === 1 ? 'has' : 'have'} no quorum.`}`,
        ];
      case 'no quorum': {
        const missing = fact.needed - fact.reachable;
        const back =
          fact.reachable === 0
            ? many(missing, 'manager')
            : `${few(missing)} more manager${missing === 1 ? '' : 's'}`;
        return [
          'The quorum is lost.',
          `No leader can be elected until ${back} ${missing === 1 ? 'is' : 'are'} back.${fact.wanted === 0 ? '' : ` ${runningCount(fact)}`}`,
        ];
      }
      case 'asks':
        return [
          `${fact.machine} asks for votes.`,
          fact.silent === undefined
            ? 'There is no leader yet.'
            : `There has been no leader for ${seconds(fact.silent)}. Running tasks keep running.`,
        ];
      case 'split':
        return [`The vote of term ${fact.term} is split.`, `${votesText(fact)}.`];
      case 'discarded':
        return [
          `${fact.machine} has discarded ${entryRange(fact.first, fact.last)}.`,
          fact.commands[0] === undefined
            ? 'Nothing that was committed is lost.'
            : `“${fact.commands[0]}” never takes effect.`,
        ];
      case 'no leader':
        return [
          fact.silent === undefined ? 'There is no leader yet.' : `No leader for ${seconds(fact.silent)}.`,
          'Running tasks keep running. Nothing can be changed.',
        ];
      case 'elected':
        return [`${fact.machine} has won the election.`, 'It takes over once a quorum has confirmed that.'];
      case 'two leaders':
        return [
          `${fact.machine} is the new leader.`,
          `${fact.old} still thinks it leads, but cannot commit.`,
        ];
      case 'leader lost':
        return [
          `The leader ${outageText(fact.outage)}.`,
          'Nothing can be changed until the others elect a new one.',
        ];
      case 'paused':
        return [
          `The ${fact.isRollback ? 'rollback' : 'update'} of ${fact.service} is paused.`,
          sentences(runningCount(fact), fact.shortage && missingReason(fact.shortage, fact.running)),
        ];
      case 'down': {
        if (fact.services.length > 1) return [`${list(fact.services)} are down.`, runningCount(fact)];
        const [reason, details] = downReason(fact.shortage);
        return [`${list(fact.services)} is down: ${reason}.`, sentences(details, runningCount(fact))];
      }
      case 'updating':
        return [
          `${fact.service} is being ${fact.isRollback ? 'rolled back' : 'updated'}.`,
          `${fact.updated} of ${fact.wanted} ${fact.isRollback ? 'on the earlier version' : 'done'}. ${runningCount(fact)}`,
        ];
      case 'given up': {
        const { twice, machines, running, wanted } = fact;
        const counts = `${running} ${running === 1 ? 'container runs' : 'containers run'} for ${wanted} ${wanted === 1 ? 'task' : 'tasks'}.`;
        const cause = `${list(machines)} ${machines.length === 1 ? 'is cut off and keeps' : 'are cut off and keep'} what the managers have given up.`;
        if (twice.length === 0) return [counts, cause];
        return [`${list(twice)} ${twice.length === 1 ? 'runs' : 'run'} twice.`, sentences(counts, cause)];
      }
      case 'missing':
        return [runningCount(fact), missingReason(fact.shortage, fact.running)];
      case 'well':
        return [
          fact.tasks === 1
            ? 'The task runs.'
            : `${fact.tasks === 2 ? 'Both' : `All ${fact.tasks}`} tasks run.`,
          nodeTrouble(fact) ?? membersUp(fact),
        ];
      case 'jobs':
        return [
          `${list(fact.jobs)}: ${fact.completed[0]} of ${fact.completed[1]} completed.`,
          nodeTrouble(fact) ?? membersUp(fact),
        ];
      case 'outside':
        return [
          `The swarm has ${many(fact.members, 'node')}.`,
          sentences(
            `${capital(many(fact.outside, 'machine'))} ${fact.outside === 1 ? 'is' : 'are'} not in it.`,
            nodeTrouble(fact),
          ),
        ];
      case 'empty':
        return [
          nodeTrouble(fact) ?? 'The swarm is ready.',
          `${membersUp(fact)} ${fact.isIdle ? 'There are no tasks.' : 'The remaining tasks are to stop.'}`,
        ];
    }
  },
};
