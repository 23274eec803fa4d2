// Finds the values to hide among those that a run uses: in its variables, its command lines and their input, and the
// requests that reach an engine.

import { escapedInput } from '../../../lab/session/plan/input.ts';
import type { Session } from '../../../lab/session/session.ts';
import type { ValueWatcher } from '../../../lab/session/value-watcher.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { decodeBase64, encodeBase64 } from '../../../simulation/model/encoding/base64.ts';
import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import { commandsInFile, containerCommandOf } from './container-command.ts';
import { type Credential, credentialsAtDefaults, credentialsIn, knownFormsIn } from './credentials.ts';
import { type ExpandedText, withDefaults } from './defaults.ts';
import { generatedValuesIn, isFileOrCodec } from './generated.ts';
import { addRunValue, masked, maskedOutput, ordinaryCredentials } from './masks.ts';
import { isCredential, namesFile } from './names.ts';
import { commonWord, isMixedCase, isOrdinary, isSetting, isTellable, looksGenerated, word } from './rules.ts';

/**
 * From now on, the process prints and writes none of the hidden values that this session uses.
 * @param isClone whether the session's next world is a copy of a lab's, whose values `separateValues` has copied
 */
export function hideValuesIn(session: Session, isClone = false): void {
  const finder = new ValueFinder(session);
  session.valueWatcher = finder;
  let isPastKnown = false;
  const watchWorld = (): void => {
    session.swarm.onCommand = (command) => finder.request(command);
    // A world that was loaded or copied has had commands already.
    if (isPastKnown) addNames(session.swarm.world.hostNames());
    else hidePastValuesIn(session);
    isPastKnown = false;
  };
  watchWorld();
  isPastKnown = isClone;
  session.onWorldReplaced(watchWorld);
}

/** Hides the values that a session has used so far. @param lines command lines that may not have reached its world */
export function hidePastValuesIn(session: Session, lines: readonly string[] = []): void {
  const finder = new ValueFinder(session);
  const { world } = session.swarm;
  addNames(world.hostNames());
  // Visit each command once, because a command that polls has many journal entries.
  for (const words of new Set(world.journal.map(({ sender }) => sender?.words)))
    if (words) finder.command(words);
  for (const { input } of world.journal) if (input.kind === 'command') finder.request(input.body);
  for (const line of lines) {
    finder.command(line.split(/\s+/).map((text) => text.replace(/^['"]|['"]$/g, '')));
    finder.input([], line);
  }
}

/** Hides the values in a docker flag that comes from a setting, and so is in no command line. */
export function hideValuesOfFlag(flag: string, value: string): void {
  new ValueFinder(undefined).command([flag, value]);
}

/** Hides the values in a project's stack file, whose text appears in plans and in the JSON of `check`. */
export function hideValuesInFile(text: string): void {
  new ValueFinder(undefined).input([], text);
}

/** Hides the values in a variable that comes from a setting, and so is in no env file. */
export function hideValuesOfVariable(name: string, value: string): void {
  new ValueFinder(undefined).variable(name, value, /* isFromFile */ true);
}

/** Hides a variable after its own name too, if a run has used its value as a credential under another name. */
export function hideIfUsedAsCredential(name: string, value: string): void {
  if (ordinaryCredentials().includes(value)) hideCredential(value, [`${name}=`]);
}

class ValueFinder implements ValueWatcher {
  readonly masked = (text: string, mayBePlan: boolean): string => masked(text, mayBePlan ? 'replay' : 'all');
  readonly maskedWhole = (text: string): string => maskedOutput(() => text);
  /** The values that env files and sourced files have set. */
  readonly #fileValues = new Set<string>();
  readonly #session: Session | undefined;

  constructor(session: Session | undefined) {
    this.#session = session;
  }

  variable(name: string, value: string, isFromFile: boolean): void {
    if (isCredential(name, value)) hideAfter({ prefix: `${name}=`, value });
    if (!isFromFile || namesFile(name, value)) return;
    this.#fileValues.add(value);
    hideCredentialsIn(value);
    hideGeneratedWords(value, `${name}=`);
  }

  script(source: string): void {
    const expanded = withDefaults(source);
    // Any other credential of a script is found when its command runs.
    if (expanded.defaults.length > 0) hideDefaults(expanded, credentialsIn(expanded.text));
  }

  command(words: readonly string[]): void {
    knownFormsIn(words.join(' ')).forEach(hideAfter);
    const isLogin = words.includes('login');
    for (const [i, text] of words.entries()) {
      const [, flag = words[i - 1] ?? '', separator = ' ', value = text] = flagWithValue.exec(text) ?? [];
      if (/^(?:-e|--env|--env-add|--build-arg)$/.test(flag)) this.#environment(value);
      else if (isLogin && flag === '-p') hideCredential(value, [flag + separator]);
      else if (flag.startsWith('--') && isCredential(flag, value) && !value.startsWith('-'))
        hideAfter({ prefix: flag + separator, value });
      else hideCredentialsIn(text);
    }
    const container = containerCommandOf(words);
    addNames(container?.names ?? []);
    this.#hideGenerated(container?.words ?? []);
  }

  input(words: readonly string[], text: string): void {
    if (/(?:^| )(?:secret create|login)(?: |$)/.test(words.join(' '))) hideContent(text);
    else hideCredentialsIn(text);
    this.#hideGenerated(commandsInFile(withDefaults(text).text));
  }

  request(command: SwarmTypes['body']): void {
    if (command.kind === 'node.create-container') {
      const { image, env, entrypoint, cmd, healthCheck } = command.config;
      this.#container(image, env, [...entrypoint, ...cmd, ...(healthCheck?.test ?? [])]);
    }
    if (command.kind === 'node.add-image') {
      const { entrypoint, cmd, healthCheck } = command.config;
      this.#container(command.name, [], [...entrypoint, ...cmd, ...(healthCheck?.test ?? [])]);
    }
    if (command.kind === 'node.exec') this.#hideGenerated(command.exec.argv);
    if (command.kind === 'node.tag-image') addNames([command.reference]);
    if (command.kind === 'node.pull') addNames([command.image]);
    if (command.kind !== 'node.call') return;
    const { call } = command;
    if ('spec' in call && 'name' in call.spec) addNames([call.spec.name]);
    if ('spec' in call && 'labels' in call.spec) addNames(call.spec.labels.map(([key]) => key));
    if (call.method === 'service.create' || call.method === 'service.update') this.#service(call.spec);
    if (call.method !== 'secret.create' && call.method !== 'config.create') return;
    const hide = call.method === 'secret.create' ? hideContent : hideCredentialsIn;
    hide(attempt(ParseFailure, () => decodeBase64(call.spec.data)) ?? '');
  }

  #service({ labels, task }: ServiceSpec): void {
    const { image, mounts, env, command, args, healthCheck } = task.container;
    addNames([
      ...task.placement.constraints,
      ...task.placement.spread,
      ...mounts.flatMap(({ source, target }) => [source, target]),
    ]);
    const options = [
      ...labels,
      ...(task.logDriver?.options ?? []),
      ...mounts.flatMap((mount) => mount.options),
    ];
    this.command(options.map((option) => option.join('=')));
    this.#container(image, env, [...command, ...args, ...(healthCheck?.test ?? [])]);
  }

  #container(image: string, env: readonly string[], command: readonly string[]): void {
    addNames([image]);
    for (const entry of env) this.#environment(entry);
    this.command(command);
    this.#hideGenerated(command);
  }

  /** @param command the words of a container's command */
  #hideGenerated(command: readonly string[]): void {
    for (const text of command.flatMap(generatedValuesIn).slice(0, maxWords))
      if (!(this.#session && namesId(this.#session.swarm, text)))
        addRunValue({ kind: 'hidden', text, isGuess: true });
  }

  /** @param entry a variable of a container, as `NAME=value` */
  #environment(entry: string): void {
    const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(entry) ?? [];
    if (namesFile(name, value)) return;
    if (isCredential(name, value)) {
      hideAfter({ prefix: `${name}=`, value });
      return;
    }
    hideCredentialsIn(value);
    hideGeneratedWords(value, `${name}=`);
    // A plain word that the workload itself has written, as in `MODE=production`, helps to understand a report.
    const isHidden = (text: string): boolean => this.#fileValues.has(value) || !isOrdinary(text);
    if (!isLiteral(value) || !privateWords(value, `${name}=`).some(isHidden)) return;
    addRunValue({ kind: 'hidden', text: value, prefix: `${name}=`, isVariable: true });
    if (!isOrdinary(value)) addRunValue({ kind: 'hidden', text: value, prefix: '', isVariable: true });
  }
}

/** `--password=VALUE`, `-p=VALUE` or `-pVALUE`. */
const flagWithValue = /^(--[\w-]+(?==)|-[ep])(=?)(.+)$/s;
/** These names are used for much besides credentials, as in `--label key=value` and `--secret NAME`. */
const vagueName = /^-*(?:key|secret)[ =:"]+$/;
/** The most words of one value that get masks of their own. Each mask slows all output down. */
const maxWords = 100;
const objectKinds = ['node', 'service', 'task', 'network', 'secret', 'config'] as const;
/** What precedes a command's input, or the content of a file, in a command line. */
const inputPrefixes = ["<<'END'\n", 'printf %s ', 'printf %b ', 'printf ', 'echo ', 'echo -n ', '<<< '];

function addNames(names: readonly string[]): void {
  for (const text of names) addRunValue({ kind: 'name', text });
}

/** Whether a text is the ID of an object, a container or an image, or its short form. A key can have the same form. */
function namesId(swarm: Swarm, text: string): boolean {
  if (!/^[0-9a-z]+$/.test(text)) return false;
  const objects = objectKinds.flatMap(
    (kind) =>
      swarm
        .state()
        ?.list(kind)
        .map(({ id }) => id) ?? [],
  );
  const local = swarm.machines.flatMap(({ name }) => {
    const memory = swarm.memoryOf(name);
    const containers = Array.from(memory?.daemon.containers.values() ?? [], ({ id }) => id);
    return [...containers, ...(memory?.images.keys() ?? [])];
  });
  return [...objects, ...local].some((id) => id.replace('sha256:', '').startsWith(text));
}

/** False for a reference to a variable, a template, and a token of the swarm, which `masked` knows by its form. */
function isLiteral(value: string): boolean {
  return !/^(?:\$[{(]|\$[A-Z_][A-Z\d_]*$|SWM(?:TKN|KEY)-1-)|\{\{.*\}\}/.test(value);
}

/** @param prefixes the texts after which even an ordinary word is known to be this credential */
function hideCredential(text: string, prefixes: readonly string[]): void {
  if (text.length < 2 || commonWord.test(text) || !isLiteral(text)) return;
  addRunValue({ kind: isOrdinary(text) && !isMixedCase(text) ? 'ordinary' : 'hidden', text });
  for (const prefix of [...prefixes, ...(isTellable(text) ? [''] : [])])
    addRunValue({ kind: 'hidden', text, prefix });
}

function hideAfter({ prefix, value }: Omit<Credential, 'index'>): void {
  if (vagueName.test(prefix)) hideGeneratedWords(value);
  else hideCredential(value, [prefix]);
}

function hideCredentialsIn(text: string): void {
  // Most words of a command are plain, and each form of a credential needs some other character.
  if (/^[\w.-]*$/.test(text)) return;
  const expanded = withDefaults(text);
  const found = credentialsIn(expanded.text);
  found.forEach(hideAfter);
  hideDefaults(expanded, found);
}

function hideDefaults(expanded: ExpandedText, found: readonly Credential[]): void {
  const certain = found.filter(({ prefix }) => !vagueName.test(prefix));
  credentialsAtDefaults(expanded, certain).forEach(hideAfter);
}

/** Hides the content of a secret: whole, in the encodings that plans use, and in its distinctive parts. */
function hideContent(content: string): void {
  for (const text of [content.trim(), escapedInput(content) ?? '']) hideCredential(text, inputPrefixes);
  if (content.trim().length > 1)
    addRunValue({ kind: 'hidden', text: encodeBase64(content), prefix: '"Data":' });
  hideCredentialsIn(content);
  for (const text of generatedWords(content)) addRunValue({ kind: 'hidden', text });
}

function hideGeneratedWords(value: string, context = ''): void {
  if (isFileOrCodec(value)) return;
  for (const text of generatedWords(value, context)) addRunValue({ kind: 'hidden', text, isGuess: true });
}

function generatedWords(value: string, context = ''): readonly string[] {
  return isLiteral(value) ? privateWords(value, context).filter(looksGenerated) : [];
}

/**
 * The words of a value that are not settings such as ports and host names.
 * @param context the text before the value
 */
function privateWords(value: string, context: string): readonly string[] {
  return [...value.matchAll(word)]
    .slice(0, maxWords)
    .filter(
      ({ 0: text, index }) =>
        !isSetting(context + value.slice(0, index), text, value.slice(index + text.length)),
    )
    .map(([text]) => text);
}
