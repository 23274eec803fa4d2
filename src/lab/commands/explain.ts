// The `lab explain` and `lab why-not` commands.

import { atLeast, between } from '../../simulation/docker/command-line/command.ts';
import { bool, type Flag } from '../../simulation/docker/command-line/flag.ts';
import { languageOf } from '../base/language.ts';
import { translationFor } from '../base/translation.ts';
import { chinese } from '../explain/catalogue/chinese.ts';
import { type Catalogue, english } from '../explain/catalogue/english.ts';
import { localizedText } from '../explain/text.ts';
import { explainSession } from '../operations/explain.ts';
import { whyNotSubject } from '../operations/questions.ts';
import type { LabCall, LabCommand } from './command.ts';
import { argument } from './command.ts';
import { oneOf } from './flag-types.ts';

const flags = [
  { name: 'json', kind: bool, usage: 'Print JSON, with virtual times in microseconds' },
  {
    name: 'lang',
    kind: oneOf('en', 'zh'),
    usage: 'Language: en or zh (default: zh if this shell exports LANG=zh)',
  },
] as const satisfies readonly Flag[];

export const explainCommand = {
  name: 'explain',
  usage: '[SUBJECT...]',
  short: 'Explain a state, back to the command, fault or image behaviour that caused it',
  long: `Without a subject, it picks what is or was wrong. Subjects:
  web.3, or a task's ID       a task
  web, worker1                a service or a node
  shop                        a stack: the service of it that is or was wrong
  poller, or its ID           a container of docker run or of a task
  backend, app_v1             where an overlay network exists, or where a config or secret is mounted
  data, 8080, 53/udp          the machines that have a volume, or the service that publishes a port
  placement web.3             why a task is on its node, or pending; also for a global service
  why-not worker2 for web.3   the same, for one node
  history web.3               how many tasks of a slot are kept
  request                     the last request that failed, from a machine or a container
  request route               the way that the last request took
  leader                      the current leader
  election, election 2        the last election, or the second
  vote                        the last vote that was refused
  discarded                   the last Raft entry that was overwritten, and its command
  entry                       whether the newest unconfirmed Raft entry is committed, or can still be lost
  last                        the last committed change
  overlay, what is a leader   a term of the course; "terms" lists them

The rule at the end is described in full in docs/rules/, in a checkout of swarmlab or in node_modules/swarmlab/.`,
  arity: atLeast(0),
  flags,
  run: (call) => printExplanation(call, call.args.join(' ')),
} as const satisfies LabCommand;

export const whyNot = {
  name: 'why-not',
  usage: '[NODE] SUBJECT',
  short: 'Explain why a task or service is not on a node, and what would have to change',
  long: 'The subject is a task (web.3) or a service. Without a node, the explanation covers all nodes.',
  arity: between(1, 2),
  flags,
  run: (call) => printExplanation(call, whyNotSubject(call.session, argument(call, 0), call.args[1])),
} as const satisfies LabCommand;

function printExplanation(call: LabCall, subject: string): void {
  const { session, terminal } = call;
  session.secrets.requireExplanations();
  const catalogue = catalogueOf(call);
  const explanation = explainSession(session, subject, catalogue);
  const output = call.flags.on('json')
    ? JSON.stringify(explanation, undefined, 2)
    : localizedText(explanation, catalogue);
  terminal.out(`${output}\n`);
}

/** The language of `--lang`, else of the shell's locale, else (except for JSON) of the playground page. */
function catalogueOf({ flags: given, terminal: { env, screen } }: LabCall): Catalogue {
  const ofPage = given.on('json') ? undefined : translationFor(screen, env)?.language;
  const language = given.text('lang') || languageOf((name) => env.get(name)) || ofPage || '';
  return language.startsWith('zh') ? chinese : english;
}
