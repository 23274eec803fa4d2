// The `swarmlab` command: parses the command line and calls a handler. Handlers are imported on
// demand, so that no command waits for the modules of another (test/architecture/start.test.ts).

import Module from 'node:module';
import process from 'node:process';
import { Command, CommanderError, Option } from 'commander';
import { exitCodes } from '../../lab/base/exit-codes.ts';
import { release } from '../../lab/base/release.ts';
import { outputKinds } from '../../tools/io/output-kinds.ts';
import type { WorkerFlags } from '../../tools/jobs/queue/worker.ts';
import type { StepOptions } from '../../tools/run/report-steps.ts';
import type { CampaignFlags } from './campaign/flags.ts';
import { addProgramOptions, programOf } from './campaign/program-options.ts';
import type { StackFlags } from './check/stack.ts';
import type { ComparedTest } from './compare/variant.ts';
import { allowClosedOutput, deferSignals, runToEnd } from './ending.ts';
import { collect, maxSeeds, seedList, seedText, serverSpeed, speed, wholeNumber } from './flag-values.ts';
import { arrangeHelp } from './help.ts';
import type { LearnFlags } from './learn/learn.ts';
import {
  addFaultOptions,
  addMerge,
  addPageOptions,
  addProcessesOption,
  addProjectArgument,
  addReplayOptions,
  addReportOptions,
  addSeedOptions,
  addStackOptions,
  addSwarmOptions,
  addSweepOptions,
  bailOption,
  engineOption,
  FlagAlias,
  failOnOption,
  isOneOf,
  playgroundOption,
  propertyOption,
  type SwarmFlags,
  spareOption,
  strictOption,
  varyOption,
  warnAboutIgnored,
} from './options.ts';
import { OutputOption, OutputRefused } from './output-option.ts';
import type { PlayFlags } from './play.ts';
import type { RunFlags } from './run/flags.ts';
import type { ServeFlags } from './serve.ts';
import type { ShellFlags } from './shell.ts';
import type { ToleranceFlags } from './tolerance.ts';

const program = new Command('swarmlab')
  .usage('[command] [options]')
  .description(
    'swarmlab simulates a Docker Swarm cluster. It needs no Docker, runs in virtual time, and repeats a run exactly from its seed. Without a command, it runs a tour of elections, updates and crashes.',
  )
  .version(release, '--version', 'print the version')
  .showHelpAfterError('(run swarmlab --help for usage)')
  .hook('preAction', async (_program, command) => {
    const { checkOutputs } = await import('./check-outputs.ts');
    await checkOutputs(command);
    noteSingleSeed(command);
    await moveSettingsToFlags(command);
  })
  .exitOverride();

let args: readonly string[] = [];
let exitCode: number = exitCodes.passed;

/** Prints a note for `--seeds 100`, which is a list of one seed, but reads like a count. */
function noteSingleSeed(command: Command): void {
  const [seed = '', ...others]: readonly string[] = command.getOptionValue('seeds') ?? [];
  // A range such as `2..2` is no count.
  const isNumber = args.some(
    (word, i) => word === `--seeds=${seed}` || (word === seed && args[i - 1] === '--seeds'),
  );
  if (others.length === 0 && Number(seed) > 1 && isNumber)
    process.stderr.write(
      `note: --seeds ${seed} names one seed. To run ${seed} seeds, write --seeds 1..${seed}\n`,
    );
}

/** Turns `--set faults=…` and `--set engine=…` into their flags. With `--vary`, each variant does that itself. */
async function moveSettingsToFlags(command: Command): Promise<void> {
  const { set, vary } = command.opts<RunFlags>();
  if (set === undefined || vary !== undefined) return;
  const { flagsOfSettings } = await import('./flag-settings.ts');
  for (const [name, value] of Object.entries(flagsOfSettings(command.name(), set)))
    command.setOptionValueWithSource(name, value, value === undefined ? 'default' : 'cli');
}

/** Runs a search, or a merge of searches. */
async function search(command: () => Promise<number>): Promise<void> {
  (await import('../../tools/jobs/compiler-flags.ts')).useSearchFlags();
  exitCode = await command();
}

/** Runs a command with `--vary`. */
async function compare(test: ComparedTest, command: Command): Promise<void> {
  const { compareCommand } = await import('./compare/compare.ts');
  await search(() => compareCommand(test, command.args, args));
}

function addCampaignMerge(parent: Command, ...more: readonly string[]): void {
  addMerge(parent, ['--json', '--junit', '--html', '--playground', ...more], async (paths, merge) => {
    const { mergeCommand } = await import('./campaign/merge.ts');
    await search(() => mergeCommand(paths, merge.optsWithGlobals<CampaignFlags>()));
  });
}

/**
 * Warns about ignored flags. A saved session brings its own machines and seed, and a project or a real swarm
 * brings its own machines.
 */
function warnAboutReplacedSetup(command: Command, { load, from }: Pick<SwarmFlags, 'load' | 'from'>): void {
  const size = ['--managers', '--workers'];
  if (command.args.length > 0) {
    if (load !== undefined) command.error('error: give a project or --load, not both');
    warnAboutIgnored(command, isOneOf(...size, '--fresh'), 'does not apply to a project');
  } else if (load !== undefined)
    warnAboutIgnored(
      command,
      isOneOf(...size, '--from', '--fresh', '--engine', '--seed'),
      'does not apply with --load',
    );
  else if (from !== undefined) warnAboutIgnored(command, isOneOf(...size), 'does not apply with --from');
}

const run = program
  .command('run')
  .description('run a scenario in TypeScript, a script in bash, or a recorded plan')
  .argument(
    '[file]',
    'a .ts or .js module that exports one or more scenarios, a .sh script, a .json plan, the name of an included scenario, or a project: a stack file, a folder or its swarmlab.yml',
  )
  .option('--seed <seed>', 'seed for all random choices', seedText, '1')
  .addOption(
    new Option('--seeds <range>', 'run many seeds, such as 1..200 or 3,7,11, and report those that fail')
      .argParser(seedList)
      .conflicts(['seed', 'trace', 'explain', 'plan', 'export', 'chapters', 'step', 'lang']),
  )
  .addOption(
    new Option('--chapters', 'print the run as chapters, each with a picture of the machines').conflicts([
      'json',
      'quiet',
    ]),
  )
  .addOption(
    new Option('--step', 'print chapters, and wait for Enter after each')
      .conflicts(['json', 'quiet'])
      .implies({ chapters: true }),
  )
  .addOption(
    new Option('--lang <language>', 'print chapters in this language (default: your locale)')
      .choices(['en', 'zh'])
      .conflicts(['json', 'quiet'])
      .implies({ chapters: true }),
  )
  .addOption(
    new OutputOption(
      '--html',
      outputKinds.html,
      'write a self-contained HTML report, with the chapters of the run or the measurements of --seeds',
    ),
  )
  .addOption(playgroundOption())
  .addOption(
    new OutputOption(
      '--csv',
      outputKinds.csv,
      'write the verdict, measurements and records of each seed and variant; implies --keep-going',
    ).implies({ keepGoing: true }),
  )
  .addOption(new OutputOption('--trace', outputKinds.trace, 'write every event as a line of JSON'))
  .addOption(
    new OutputOption(
      '--plan',
      outputKinds.plan,
      'record the run as a plan, or as a script if the name ends in .sh',
    ),
  )
  .addOption(
    new OutputOption(
      '--export',
      outputKinds.export,
      'write the test as a bash script that confirms its verdicts on a real swarm',
    ),
  )
  .option('--allow-unsafe', 'with --export: also export lines that can change the computer that runs them');
addReplayOptions(run)
  .addOption(varyOption())
  .addOption(failOnOption())
  .option('--explain <subject>', 'after the run, explain the state of a task, node, service or election')
  .option('--json', 'print the outcome as a line of JSON, after those of the story of a scenario')
  .option('--verbose', 'also print how the swarm forms, and after a failure the last events and all caveats')
  .option('--quiet', 'print only the outcome')
  .allowExcessArguments()
  .action(async (file: string | undefined, flags: RunFlags, command: Command) => {
    if (command.args.length > 1)
      command.error(
        "error: too many arguments for 'run'. Name one file, and put --arg before each argument of a script.",
      );
    if ((file ?? flags.swarm) === undefined) command.error("error: missing required argument 'file'");
    const seed = command.getOptionValueSource('seed') === 'cli' ? flags.seed : undefined;
    if (flags.vary !== undefined)
      return await compare({ command: 'run', flags: { ...flags, seed } }, command);
    const { runCommand } = await import('./run/run.ts');
    exitCode = await runCommand(file, { ...flags, seed });
  });
addStackOptions(run);

const campaignJson = 'print one line of JSON per seed and a summary, without shrinking';

const campaign = program
  .command('campaign')
  .description('run a script, scenario or stack under many faults, and shrink those that break it')
  .argument(
    '[file]',
    'the script, scenario, plan, saved session, stack file or project folder that each run executes',
  )
  .addOption(propertyOption())
  .addOption(strictOption())
  .addOption(failOnOption())
  .addOption(bailOption())
  .addOption(varyOption())
  .option(
    '--verbose',
    'also print the events before each failure, every property and caveat, and which faults were tried',
  )
  .action(async (file: string | undefined, flags: CampaignFlags, command: Command) => {
    const given = programOf(command, args);
    if (given !== undefined) {
      const { programCampaign } = await import('./campaign/program-campaign.ts');
      return await search(() => programCampaign(given.setup, given.command, given.flags));
    }
    if ((file ?? flags.swarm) === undefined) command.error('error: give a file, or --swarm');
    if (flags.vary !== undefined) return await compare({ command: 'campaign', flags }, command);
    const { campaignCommand } = await import('./campaign/campaign.ts');
    await search(() => campaignCommand(file, flags));
  });
addSweepOptions(addReportOptions(addFaultOptions(addSeedOptions(campaign)), campaignJson));
addProgramOptions(addStackOptions(campaign));
addCampaignMerge(campaign, '--strict', '--fail-on', '--verbose', '--regressions');

const selfTest = program
  .command('self-test')
  .description('test swarmlab itself, on generated swarms with their own commands and faults')
  .addOption(propertyOption())
  .action(async (flags: CampaignFlags) => {
    const { selfTestCommand } = await import('./self-test/self-test.ts');
    await search(() => selfTestCommand(flags));
  });
addSweepOptions(addReportOptions(addSeedOptions(selfTest), campaignJson));
addCampaignMerge(selfTest);

const check = program
  .command('check')
  .usage('[options] [files...]')
  .description('deploy stack files, try updates and common failures, and propose fixes')
  .argument('[files...]', 'a project folder, or stack files, merged in order, or - for standard input')
  .addOption(propertyOption());
addReportOptions(check, 'print the report as JSON')
  .addOption(engineOption())
  .addOption(
    new Option(
      '--fail-on <level>',
      'the lowest severity that fails the check; without the flag, warning. caveat also fails for each caveat that accept: does not list',
    ).choices(['caveat', 'warning', 'error']),
  )
  .option('--verbose', 'print every finding with its fix, the result of each service, and all caveats')
  .option('-c, --compose-file <file>', 'a stack file, as for docker stack deploy; repeatable', collect)
  .option('--name <stack>', 'the name of the stack (default: from the name of the file or its folder)')
  .option(
    '--env-file <file>',
    'read the values of variables from a .env file; repeatable. Also --dotenv, which Node.js does not read itself',
    collect,
  )
  .addOption(new FlagAlias('--dotenv <file>', 'envFile').argParser(collect))
  .option('--survive <failure>', 'another failure to test, such as "any 2 workers"; repeatable', collect)
  .option(
    '--swarm <file>',
    'use a real swarm, described by saved docker output; without a stack file, check the services that run there',
  )
  .option('--show <number>', 'replay this finding event by event', wholeNumber(1, 1000))
  .addOption(
    new OutputOption('--fixed', outputKinds.stack, 'write the stack file with all fixes applied').updates(
      'files',
      'composeFile',
    ),
  )
  .option('--diff', 'end the report with all fixes as a unified diff')
  .option('--markdown', 'print the report as Markdown')
  .addOption(new OutputOption('--sarif', outputKinds.sarif, 'write a SARIF report, for code scanning'))
  .option('--annotations', 'also print the findings as annotations for GitHub Actions')
  .option('--write-baseline', 'add the current findings to accept: in swarmlab.yml')
  .addOption(
    new Option('--play <number>', 'open this finding in the playground')
      .argParser(wholeNumber(1, 1000))
      .conflicts(['show', 'writeBaseline']),
  );
addPageOptions(check).action(async (files: readonly string[], flags: StackFlags, command: Command) => {
  if (files.length > 0 && flags.composeFile !== undefined)
    command.error(
      'error: name the stack files either all with -c or all without it, so that their order is clear',
    );
  const { checkCommand } = await import('./check/check.ts');
  await search(() => checkCommand(files, flags));
});

const tolerance = program
  .command('tolerance')
  .description('try every set of machine failures, and say how many are tolerated and which sets break what')
  .argument(
    '[files...]',
    'scripts, scenarios, plans, saved sessions, stack files or project folders; several are compared',
  )
  .option(
    '--property <line>',
    "a property that must hold; repeatable (default: the file's own, or else the quorum, one running task of each service, and the data of a project)",
    collect,
  )
  .option('--up-to <number>', 'the size of the largest sets (default: 3)', wholeNumber(1, 100))
  .option('--by <label>', 'fail all machines with one value of a label together, such as zone')
  .addOption(spareOption())
  .option(
    '--fault <kind>',
    'the fault, such as crash, isolate, drain, reboot or daemon-restart (default: crash)',
  )
  .option(
    '--in-turn',
    'fail the members of a set one after the other, in every order, each back before the next',
  )
  .option('--seeds <range>', 'the seeds with which each set is tried (default: 1..5)', seedList)
  .option(
    '--moment-seeds <number>',
    'with how many of those seeds each moment after `lab faults begin` is tried (default: 1)',
    wholeNumber(0, maxSeeds),
  )
  .option('--require <number>', 'exit with 1 unless this many failures are tolerated', wholeNumber(0, 100))
  .addOption(bailOption())
  .addOption(varyOption())
  .option('--verbose', 'also print the sets, the slowest run and the evidence of each property')
  .option('--json', 'print the answer as one line of JSON')
  .addOption(new OutputOption('--html', outputKinds.html, 'write a self-contained HTML report'))
  .addOption(playgroundOption())
  .option(
    '--max-runs <number>',
    'refuse a search that may need more runs (default: 10000)',
    wholeNumber(1, maxSeeds),
  )
  .action(async (files: readonly string[], flags: ToleranceFlags, command: Command) => {
    if (files.length === 0 && flags.swarm === undefined) command.error('error: give a file, or --swarm');
    if (flags.vary !== undefined) return await compare({ command: 'tolerance', flags }, command);
    const { toleranceCommand } = await import('./tolerance.ts');
    await search(() => toleranceCommand(files, flags));
  });
addSweepOptions(addStackOptions(tolerance.addOption(strictOption()).addOption(failOnOption())));
addMerge(
  tolerance,
  ['--require', '--strict', '--fail-on', '--verbose', '--json', '--html', '--playground'],
  async (paths, merge) => {
    const { toleranceMergeCommand } = await import('./tolerance.ts');
    await search(() => toleranceMergeCommand(paths, merge.optsWithGlobals<ToleranceFlags>()));
  },
);

const worker = program
  .command('worker')
  .description(
    "lend this computer's cores to every campaign or tolerance search whose --queue is the same Redis. It is no node of a swarm",
  )
  .requiredOption('--queue <address>', 'the Redis address, such as redis://localhost:6379')
  .setOptionValueWithSource('processes', 1, 'default')
  .action(async (flags: WorkerFlags) => {
    const { workerCommand } = await import('../../tools/jobs/queue/worker.ts');
    exitCode = await workerCommand(flags, deferSignals());
  });
addProcessesOption(worker, '1');

const shell = program
  .command('shell')
  .description('run docker and lab commands interactively on a simulated swarm');
addSwarmOptions(addProjectArgument(shell))
  .option('--speed <rate>', 'virtual seconds per real second while a command waits, or max', speed, 60)
  .option('--paused', 'stop time at the prompt, where it otherwise runs at real speed on a terminal')
  .option('--load <file>', 'resume a saved session')
  .addOption(new OutputOption('--save', outputKinds.session, 'save the session on exit').updates('load'))
  .addOption(
    new OutputOption(
      '--plan',
      outputKinds.plan,
      'on exit, write the commands as a plan, or as a script if the name ends in .sh',
    ),
  )
  .action(async (project: string | undefined, flags: ShellFlags, command: Command) => {
    warnAboutReplacedSetup(command, flags);
    const { runShell } = await import('./shell.ts');
    exitCode = await runShell({ ...flags, project });
  });

program
  .command('learn')
  .description('list the lessons and exercises, play one, take the final test, or check lessons')
  .argument('[lessons...]', 'a lesson such as 5, an exercise such as e1, "test", or a lesson file or folder')
  .addOption(new Option('--lang <language>', 'language (default: your locale)').choices(['en', 'zh']))
  .option('--step <number>', 'start at this step', wholeNumber(1, 1000))
  .option('--seed <seed>', 'seed for all random choices (default: 1, or that of your next attempt)', seedText)
  .addOption(
    new OutputOption('--export', outputKinds.progress, 'write your progress and scores as JSON').conflicts([
      'check',
      'step',
      'seed',
    ]),
  )
  .addOption(
    new Option('--check', 'verify the given lessons, or the whole course, against the simulator').conflicts([
      'step',
      'seed',
    ]),
  )
  .addOption(
    new Option('--seeds <range>', 'the seeds of --check, such as 1..100 or 3,7,11')
      .argParser(seedList)
      .default(seedList('1..20'), '1..20')
      .implies({ check: true }),
  )
  .action(async (lessons: readonly string[], flags: LearnFlags, command: Command) => {
    if (flags.check === true) warnAboutIgnored(command, isOneOf('--lang'), 'does not apply with --check');
    else if (lessons.length === 0)
      warnAboutIgnored(command, isOneOf('--step', '--seed'), 'applies only to a lesson');
    const { learnCommand } = await import('./learn/learn.ts');
    if (flags.check !== true) allowClosedOutput();
    exitCode = await learnCommand(lessons, flags);
  });

const serve = program
  .command('serve')
  .description('serve the Docker Engine API of a simulated swarm to real clients');
addProjectArgument(serve)
  .option('--port <port>', 'port to listen on; 0 picks a free one', wholeNumber(0, 65_535), 2375)
  .option('--host <address>', 'address to listen on', '127.0.0.1');
addSwarmOptions(serve)
  .option(
    '--speed <rate>',
    'virtual seconds per real second, such as 1, 10 or 60, or max; 0 is manual time, which passes only for requests',
    serverSpeed,
    1,
  )
  .addOption(propertyOption())
  .addOption(strictOption())
  .addOption(failOnOption())
  .option(
    '--back-to-back',
    'in manual time, do not let the leader finish its follow-up writes between requests',
  )
  .option('--machine-ports', 'also give each machine a free port of its own')
  .option(
    '--json',
    'print the addresses, and at the end the verdicts, as lines of JSON; implies --machine-ports',
  )
  .option('--load <file>', 'resume a saved session')
  .addOption(
    new OutputOption('--save', outputKinds.session, 'save the session when Ctrl-C stops the server').updates(
      'load',
    ),
  )
  .action(async (project: string | undefined, flags: ServeFlags, command: Command) => {
    warnAboutReplacedSetup(command, flags);
    const { serveCommand } = await import('./serve.ts');
    exitCode = await serveCommand({ ...flags, project });
  });

const play = program
  .command('play')
  .description('open the playground: a swarm in a web page. With the flags of a run, it shows that run')
  .argument(
    '[files...]',
    'a plan, saved session, script, scenario, stack file or project folder, or the name of an included scenario; with --html, several of these, lessons, and folders of lessons and scenarios',
  )
  .addOption(
    new OutputOption(
      '--html',
      outputKinds.playground,
      'write the playground as one file that opens without a server',
    ).conflicts('port'),
  )
  .option('--present', 'open as a presentation, one event for each key; without a file, of the tour')
  .action(async (files: readonly string[], flags: PlayFlags, command: Command) => {
    const given = Object.entries(flags).filter(([name]) => command.getOptionValueSource(name) === 'cli');
    const { playCommand } = await import('./play.ts');
    allowClosedOutput();
    exitCode = await playCommand(files, Object.fromEntries(given));
  });
addPageOptions(play).option('--seed <seed>', 'seed for all random choices', seedText, '1');
addStackOptions(addReplayOptions(play));

arrangeHelp(program);

/** The commands that end with a verdict, and show their progress until then. */
const testCommands = ['run', 'campaign', 'self-test', 'check', 'tolerance', 'merge'];

/** Runs a command line, and sets the exit code of this process. Call it once. */
export async function runProgram(given: readonly string[], steps: StepOptions = {}): Promise<void> {
  // Lets Node.js keep the compiled code of the modules that a command loads later. Node.js 20 has no such cache.
  if ('enableCompileCache' in Module && typeof Module.enableCompileCache === 'function')
    Module.enableCompileCache();

  args = given;
  program.hook('preAction', (_program, command) => void Object.assign(command.opts(), steps));
  let endProgress = (): void => {};
  program.hook('preAction', async (_program, command) => {
    // With --step, the command waits for the user.
    if (process.stderr.isTTY && testCommands.includes(command.name()) && !command.opts().step)
      endProgress = (await import('../../tools/io/run-progress.ts')).startProgress();
  });
  await runToEnd(() => runCommandLine().finally(() => endProgress()));
}

/** @returns the exit code */
async function runCommandLine(): Promise<number> {
  try {
    const lang = (['en', 'zh'] as const).find((each) => args.join('=') === `--lang=${each}`);
    const [file, extension] = /^[^-].*\.(\w+)$/.exec(args[0] ?? '') ?? [];
    const command = extension === 'yml' || extension === 'yaml' ? 'check' : 'run';
    if (file !== undefined) program.showHelpAfterError(`(did you mean \`swarmlab ${command} ${file}\`?)`);
    // With a script, `check` usually fails at an unknown flag before it reads the file, so add the hint here.
    const script = args.find((word) => /^[^-].*\.(?:sh|bash|[cm]?[jt]s)$/.test(word));
    if (script !== undefined) check.showHelpAfterError(`(did you mean \`swarmlab campaign ${script}\`?)`);
    if (args.length === 0 || lang) {
      allowClosedOutput();
      exitCode = await (await import('./tour.ts')).tourCommand({ ...(lang && { lang }) });
    } else await program.parseAsync(args, { from: 'user' });
    (await import('../../tools/io/output.ts')).noteHiddenGuesses();
    return exitCode;
  } catch (error) {
    if (error instanceof OutputRefused) return error.exitCode;
    if (error instanceof CommanderError) {
      // Commander has already printed the help, the version or an error.
      allowClosedOutput();
      return error.exitCode === 0 ? exitCodes.passed : exitCodes.usage;
    }
    return (await import('./report-failure.ts')).reportUnhandled(error);
  }
}
