// `npm run conformance -- [SUITE [PART...]]...`: compares swarmlab with recordings of the real software and
// with the documented rules. By default it runs all suites, and all parts of a suite.

import { client28, client29, dockerParts, runDocker } from './docker/run.ts';
import { historyNames, runHistories } from './histories/run.ts';
import { runOrchestration } from './orchestration/run.ts';
import { runPlacement } from './placement/run.ts';
import { runRaft } from './raft/run.ts';
import { addressProjects, runAddresses } from './real-swarm/addresses/run.ts';
import { campaignNames, runCampaigns } from './real-swarm/campaigns/suite.ts';
import { oddsNames, runOdds } from './real-swarm/odds.ts';
import { overlayNames, runOverlays } from './real-swarm/overlays/recordings.ts';
import { outcomesSuite, realSwarmSuite, returnsSuite, sampleSuite } from './real-swarm/run.ts';
import { runSearches, searchNames } from './real-swarm/searches/suite.ts';
import { runTimes, timeNames } from './real-swarm/times/run.ts';
import { runVerdicts, verdictNames } from './real-swarm/verdicts/recordings.ts';
import { pageNames } from './rules/pages.ts';
import { runRules } from './rules/run.ts';

interface Suite {
  /** The parts that can be selected by name. */
  readonly parts: readonly string[];
  /** Runs the parts, prints the result line by line, and returns whether it passed. */
  run(print: (line: string) => void, parts: readonly string[]): boolean | Promise<boolean>;
}

const SUITES = new Map<string, Suite>([
  ['raft', { parts: [], run: runRaft }],
  ['placement', { parts: [], run: runPlacement }],
  ['orchestration', { parts: [], run: runOrchestration }],
  ['histories', { parts: historyNames, run: runHistories }],
  ['docker', { parts: dockerParts(client28), run: runDocker.bind(undefined, client28) }],
  ['docker-29', { parts: dockerParts(client29), run: runDocker.bind(undefined, client29) }],
  ['real-swarm', realSwarmSuite],
  ['real-swarm-sample', sampleSuite],
  ['outcomes', outcomesSuite],
  ['returns', returnsSuite],
  ['times', { parts: timeNames, run: runTimes }],
  ['odds', { parts: oddsNames, run: runOdds }],
  ['overlays', { parts: overlayNames, run: runOverlays }],
  ['verdicts', { parts: verdictNames, run: runVerdicts }],
  ['searches', { parts: searchNames, run: runSearches }],
  ['campaigns', { parts: campaignNames, run: runCampaigns }],
  ['addresses', { parts: addressProjects, run: runAddresses }],
  ['rules', { parts: pageNames, run: runRules }],
]);

const print = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

/** The suites and parts selected by the arguments; undefined if an argument is neither. */
function choose(words: readonly string[]): (readonly [suite: Suite, parts: string[]])[] | undefined {
  const chosen: [Suite, string[]][] = [];
  for (const word of words) {
    const suite = SUITES.get(word);
    const last = chosen.at(-1);
    // Some parts are named like suites: `rules orchestration`.
    if (last?.[0].parts.includes(word)) last[1].push(word);
    else if (suite !== undefined) chosen.push([suite, []]);
    else return undefined;
  }
  return chosen;
}

const chosen = choose(process.argv.length > 2 ? process.argv.slice(2) : [...SUITES.keys()]);
if (chosen === undefined) {
  const suites = [...SUITES].map(([name, { parts }]) => [name, ...parts].join(' '));
  print(`There are these suites, each with its parts: ${suites.join('; ')}`);
  process.exitCode = 1;
} else {
  const passed: boolean[] = [];
  for (const [suite, parts] of chosen) {
    passed.push(await suite.run(print, parts.length > 0 ? parts : suite.parts));
  }
  process.exitCode = passed.every((each) => each) ? 0 : 1;
}
