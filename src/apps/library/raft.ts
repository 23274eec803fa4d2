// The entry point swarmlab/raft: the functions of simulation/raft/index.ts, with checks of their arguments. The
// simulation calls them without the checks.

import { type Check, callback, list, number, objectWith } from '../../lab/base/validate.ts';
import * as raft from '../../simulation/raft/index.ts';

export * from '../../simulation/raft/index.ts';

const node = objectWith('log', 'the state of a node, as `restart` returns it');
const env = objectWith('random', 'an environment, such as { random, sizeOf }');
const log = objectWith('entries', 'the log of a node');
const entry = objectWith('kind', 'an entry of a log');
const message = objectWith('kind', 'a message of another node');
const progress = objectWith('match', 'the progress of a member');
const configuration = objectWith('voters', 'a configuration, such as votersOnly([1, 2, 3])');
const snapshot = objectWith('configuration', 'a snapshot, such as { index, term, configuration, data }');
const durable = objectWith('config', 'an object such as { id, config, hardState, snapshot, entries }');
const change = objectWith('operations', 'a change of the configuration');
const changeOrNull: Check = (what, value) => {
  if (value !== null) change(what, value);
};

function checked<Args extends unknown[], Result>(
  name: string,
  call: (...args: Args) => Result,
  ...checks: readonly Check[]
): (...args: Args) => Result {
  const named = checks.map((check, index) => ({ check, index, what: `argument ${index + 1} of ${name}` }));
  return (...args) => {
    for (const { check, index, what } of named) check(what, args[index]);
    return call(...args);
  };
}

export const applyConfigurationChange = checked(
  'applyConfigurationChange',
  raft.applyConfigurationChange,
  node,
  env,
  changeOrNull,
);
export const awaitElection = checked('awaitElection', raft.awaitElection, node, env, number);
export const campaign = checked('campaign', raft.campaign, node, env);
export const compact = checked('compact', raft.compact, node, number);
export const encodedSize = checked('encodedSize', raft.encodedSize, entry, callback);
export const findProgress = checked('findProgress', raft.findProgress, list(progress), number);
export const firstIndex = checked('firstIndex', raft.firstIndex, log);
export const forgetLeader = checked('forgetLeader', raft.forgetLeader, node);
export const isJoint = checked('isJoint', raft.isJoint, configuration);
export const isLearner = checked('isLearner', raft.isLearner, progress);
export const isPaused = checked('isPaused', raft.isPaused, progress);
export const isVoter = checked('isVoter', raft.isVoter, configuration, number);
export const keepSnapshot = checked('keepSnapshot', raft.keepSnapshot, node, snapshot);
export const lastIndex = checked('lastIndex', raft.lastIndex, log);
export const lastTerm = checked('lastTerm', raft.lastTerm, log);
export const proposeConfigurationChange = checked(
  'proposeConfigurationChange',
  raft.proposeConfigurationChange,
  node,
  env,
  change,
);
export const readIndex = checked('readIndex', raft.readIndex, node);
export const reportSnapshot = checked('reportSnapshot', raft.reportSnapshot, node, number);
export const reportUnreachable = checked('reportUnreachable', raft.reportUnreachable, node, number);
export const restart = checked('restart', raft.restart, durable, env);
export const termAt = checked('termAt', raft.termAt, log, number);
export const tick = checked('tick', raft.tick, node, env);
export const ticksToElection = checked('ticksToElection', raft.ticksToElection, node);
export const transferLeadership = checked('transferLeadership', raft.transferLeadership, node, env, number);
export const votersOnly = checked('votersOnly', raft.votersOnly, list(number));

// A loop calls these for each entry. The checks would take longer than Raft itself, so they run only
// for an argument that lacks its member.
export const hasReady: typeof raft.hasReady = (state) => {
  if (!state?.log) node('argument 1 of hasReady', state);
  return raft.hasReady(state);
};
export const takeReady: typeof raft.takeReady = (state, environment) => {
  if (!state?.log) node('argument 1 of takeReady', state);
  if (!environment?.random) env('argument 2 of takeReady', environment);
  return raft.takeReady(state, environment);
};
export const advance: typeof raft.advance = (state, environment) => {
  if (!state?.log) node('argument 1 of advance', state);
  if (!environment?.random) env('argument 2 of advance', environment);
  return raft.advance(state, environment);
};
export const step: typeof raft.step = (state, environment, received) => {
  if (!state?.log) node('argument 1 of step', state);
  if (!environment?.random) env('argument 2 of step', environment);
  if (!received?.kind) message('argument 3 of step', received);
  return raft.step(state, environment, received);
};
export const propose: typeof raft.propose = (state, environment, data) => {
  if (!state?.log) node('argument 1 of propose', state);
  if (!environment?.random) env('argument 2 of propose', environment);
  return raft.propose(state, environment, data);
};
