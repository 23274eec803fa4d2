// The check of a stack: deployed once, then each try in a copy of that world. Part of the rim: waits for the terminals.

import { ScenarioFailure } from '../base/failure.ts';
import type { ClusterRequest } from '../lab/cluster.ts';
import { stageFor, stageIn } from './cluster/cluster.ts';
import { runningOn } from './containers.ts';
import { deploy } from './deploy.ts';
import { imageLine } from './deploy-lines.ts';
import { type ImageNature, Natures, untagged } from './images.ts';
import { judge } from './judge/judge.ts';
import { neverUp } from './judge/start.ts';
import type { Tried } from './judge/trial-result.ts';
import type { Assumed, Fact, StackResult, Weakness } from './result.ts';
import { type Played, play } from './run-trial.ts';
import { takeSwarm } from './running-services.ts';
import { noSettings, type Settings } from './settings.ts';
import type { Settled } from './settle.ts';
import { openStack, type StackFile } from './stack-file.ts';
import { asked as toSurvive } from './survive.ts';
import { lostAfterwards, rebooted, type Scene, type Try, triesOf } from './trials.ts';
import { calm, UserProperties } from './user-properties.ts';

export interface CheckSettings extends Partial<Settings> {
  readonly seed?: string;
  /** The machines of a swarm that is there, with what it has. */
  readonly cluster?: ClusterRequest;
  /** Told of each try before it begins. */
  readonly told?: (name: string, number: number, of: number) => void;
}

const usual = { ...noSettings, managers: 3, workers: 3, seed: '1' };

/** @throws ScenarioFailure in docker's words, when it refuses the file */
export async function checkStack(file: StackFile, settings: CheckSettings = {}): Promise<StackResult> {
  const { seed, images, cluster, managers, workers } = { ...usual, ...settings };
  const stack = openStack(file);
  if (stack.config.services.size === 0)
    throw new ScenarioFailure('it has no services, so there is nothing to try: name a stack file');
  const known = new Natures(images);
  const stage =
    cluster === undefined ? stageFor(stack, { managers, workers }, known.of) : stageIn(stack, cluster);
  const base = await deploy(stack, stage, seed, known.of);
  const made = [...madeOf(stack.unset), ...stage.made];
  return await tryAll(base, { ...usual, ...settings, name: file.stack, made, known });
}

/** Of what runs in a swarm already. @param lines typed before anything is tried @throws ScenarioFailure when nothing does */
export async function checkSwarm(
  cluster: ClusterRequest,
  settings: CheckSettings = {},
  lines: readonly string[] = [],
): Promise<StackResult> {
  const { seed, images } = { ...usual, ...settings };
  const known = new Natures(images);
  const base = await takeSwarm(cluster, seed, known.of, lines);
  return await tryAll(base, { ...usual, ...settings, name: 'the swarm', made: [], known });
}

interface Asked extends Settings, Pick<CheckSettings, 'told'> {
  /** Of what is checked. */
  readonly name: string;
  readonly made: readonly string[];
  readonly known: Natures;
}

async function tryAll(base: Settled, asked: Asked): Promise<StackResult> {
  const { promises, survive, told, name, made, known } = asked;
  const { session, members, lacking, after } = base;
  const { machines } = session.swarm;
  const scene: Scene = {
    machines: machines.map((machine) => machine.name),
    managers: machines.filter(({ role }) => role === 'manager').map((machine) => machine.name),
    leader: session.swarm.leader() ?? '',
    members,
  };
  const { nodes } = session.beginning.cluster;
  const tries = [...triesOf(scene), ...survive.flatMap((line) => toSurvive(line, scene, nodes))];
  const own = new UserProperties(promises, members);
  if (promises.length > 0) own.checkBaseline(await play(calm, base, own.properties));
  const tried: Tried[] = [];
  for (const [i, each] of (members.length === 0 ? [] : tries).entries()) {
    told?.(each.name, i + 1, tries.length);
    const played = await play(each, base, own.properties);
    own.record(each, played);
    tried.push(triedOf(each, played));
  }
  tried.push(...(await afterReboots(scene, base)));
  const { weaknesses, facts, held } = judge(members, tried, scene.managers.length);
  const smallest: Weakness[] = [];
  for (const weakness of weaknesses) smallest.push(await smaller(weakness, scene, base));
  const never = lacking.map((one) => neverUp(one, base));
  const [first] = never;
  return {
    stack: name,
    managers: scene.managers.length,
    workers: scene.machines.length - scene.managers.length,
    tried: tried.length,
    comesUp: first === undefined ? { after } : { not: `${first.breaks}: ${first.why}`, waited: after },
    weaknesses: [...never, ...own.findings, ...smallest],
    facts: scene.machines.length === 1 ? [alone, ...facts] : facts,
    held,
    assumed: known.assumed.map(([image, nature]) => assumedOf(image, nature, base)),
    made,
    untried: lacking.map(({ member }) => ({
      what: `failures of ${member.name}`,
      why: 'it never comes up',
    })),
  };
}

const alone: Fact = {
  name: 'one-machine-swarm',
  services: [],
  text: 'everything runs on one machine: while that is off, nothing answers',
};

/** Its world is not needed any more. */
function triedOf(tried: Try, { observed, plan }: Played): Tried {
  return { tried, observed, plan };
}

/** Copies may have come together on one machine: then the loss of that one is tried too. */
async function afterReboots(scene: Scene, base: Settled): Promise<readonly Tried[]> {
  const several = scene.members.filter(
    ({ spec, places }) => spec.mode.kind === 'replicated' && new Set(places).size > 1,
  );
  if (several.length === 0) return [];
  const { session } = await play(rebooted(scene), base);
  const running = runningOn(session.swarm);
  const together = several.flatMap(({ id }) => {
    const places = running.filter(({ serviceId }) => serviceId === id).map(({ machine }) => machine);
    return new Set(places).size === 1 ? places.slice(0, 1) : [];
  });
  const tried: Tried[] = [];
  for (const machine of new Set(together)) {
    const each = lostAfterwards(machine, scene);
    tried.push(triedOf(each, await play(each, { ...base, session })));
  }
  return tried;
}

/** Every service is updated in one try. Where one alone shows the same, that is the smaller failure. */
async function smaller(weakness: Weakness, scene: Scene, base: Settled): Promise<Weakness> {
  const member = scene.members.find(({ name }) => name === weakness.service);
  if (member === undefined || scene.members.length === 1) return weakness;
  const tried = triesOf({ ...scene, members: [member] }).find(({ name }) => name === weakness.try);
  if (tried === undefined || tried.touched.length > 1 || !tried.group.endsWith('image')) return weakness;
  const { weaknesses } = judge([member], [triedOf(tried, await play(tried, base))], scene.managers.length);
  const same = weaknesses.find(({ name }) => name === weakness.name);
  return same === undefined ? weakness : { ...same, also: weakness.also };
}

function assumedOf(image: string, nature: ImageNature, { members }: Settled): Assumed {
  const services = members.filter((member) => member.image === image);
  return {
    image,
    services: services.map(({ name }) => name),
    what: `answers after ${nature.answersAfter}`,
    entry: `${untagged(image)}: { answers_after: ${nature.answersAfter} }`,
    setting: imageLine(image, nature),
  };
}

function madeOf(unset: ReadonlyMap<string, string>): readonly string[] {
  return [...unset].map(([name, value]) =>
    value === ''
      ? `${name} is not set, and docker takes nothing for it`
      : `${name} is not set: ${value} stands for it`,
  );
}
