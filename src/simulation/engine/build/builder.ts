// Builds the configuration of an image from a Dockerfile, stage by stage. No files are built and no programs
// run. The image's digest is a hash of everything that would decide its content.

import { sha256 } from '../../model/encoding/sha256.ts';
import { ParseFailure } from '../../model/failure.ts';
import { defaultPath, type ImageConfig, unknownConfig } from '../../model/images/image-config.ts';
import { goArchitecture, platformFor } from '../../model/images/platforms.ts';
import { makeLabels, splitPair } from '../../model/labels.ts';
import type { Labels, Platform } from '../../model/spec.ts';
import type { Fiber } from '../fiber.ts';
import { type Instruction, parseDockerfile, parseFailure } from './dockerfile.ts';
import { readStep, type Step, skippedKeywords, variablesOf } from './steps.ts';
import { expandWord, splitWords } from './words.ts';

export interface BuildOptions {
  readonly buildArgs: ReadonlyMap<string, string>;
  readonly labels: Labels;
  /** The name of the last stage to build; empty for all. */
  readonly target: string;
  /** A hash of the files in the build context. */
  readonly contextHash: string;
  /** The platform of the machine that builds. */
  readonly machine: Platform;
  /** The platforms of the image. */
  readonly platforms: readonly Platform[];
}

export interface Image {
  readonly digest: string;
  readonly config: ImageConfig;
}

export interface BuildHost {
  /** Finds or pulls a base image. */
  readonly baseImage: (reference: string) => Fiber<Image>;
  readonly print: (line: string) => void;
}

interface Stage {
  readonly from: Instruction;
  readonly base: string;
  /** In lower case; empty if it has none. */
  readonly name: string;
  /** An `ARG` has no step. */
  readonly body: { readonly instruction: Instruction; readonly step: Step | undefined }[];
}

const scratch: Image = { digest: '', config: { ...unknownConfig, commandKnown: true } };

export class Build {
  readonly #options: BuildOptions;
  readonly #escape: string;
  /** The `ARG` instructions before the first stage. */
  readonly #preamble: Instruction[] = [];
  readonly #stages: Stage[] = [];
  readonly #globalArgs: Map<string, string>;
  /** The finished stages, by name and by index. */
  readonly #built = new Map<string, Image>();

  /** @throws ParseFailure if the Dockerfile is invalid, or does not have the target */
  constructor(dockerfile: string, options: BuildOptions) {
    const { instructions, escapeCharacter } = parseDockerfile(dockerfile);
    this.#options = options;
    this.#escape = escapeCharacter;
    this.#globalArgs = new Map([
      ...platformArgs('BUILD', options.machine),
      ...platformArgs('TARGET', platformFor(options.platforms, options.machine)),
    ]);
    for (const instruction of instructions) {
      try {
        this.#read(instruction);
      } catch (error) {
        throw error instanceof ParseFailure ? parseFailure(instruction.line, error.message) : error;
      }
    }
    const { target } = options;
    if (target !== '') {
      const index = this.#stages.findIndex(({ name }) => name === target.toLowerCase());
      if (index < 0) throw new ParseFailure(`target stage ${JSON.stringify(target)} could not be found`);
      this.#stages.length = index + 1;
    }
    if (this.#stages.length === 0)
      throw new ParseFailure('No image was generated. Is your Dockerfile empty?');
  }

  #read(instruction: Instruction): void {
    const { keyword, argument } = instruction;
    const stage = this.#stages.at(-1);
    if (keyword === 'FROM') this.#stages.push(readFrom(instruction));
    else if (keyword === 'ARG') {
      if (argument === '') throw new ParseFailure('ARG requires at least one argument');
      if (argument.startsWith('=')) throw new ParseFailure('ARG names can not be blank');
      if (stage === undefined) this.#preamble.push(instruction);
      else stage.body.push({ instruction, step: undefined });
    } else if (stage === undefined) throw new ParseFailure('no build stage in current context');
    else stage.body.push({ instruction, step: readStep(instruction, this.#escape) });
  }

  /** The instructions that the build accepts without running them. */
  get skipped(): readonly Instruction[] {
    return this.#instructions.filter(({ keyword }) => skippedKeywords.includes(keyword));
  }

  get #instructions(): readonly Instruction[] {
    const staged = this.#stages.flatMap(({ from, body }) => [from, ...body.map((each) => each.instruction)]);
    return [...this.#preamble, ...staged];
  }

  /** @throws ParseFailure if an instruction cannot be applied */
  *run({ baseImage, print }: BuildHost): Fiber<Image> {
    const total = this.#instructions.length;
    let count = 0;
    const announce = ({ text }: Instruction): void => print(`Step ${++count}/${total} : ${text}`);
    for (const instruction of this.#preamble) {
      announce(instruction);
      this.#declare(instruction, this.#globalArgs, []);
    }
    let image = scratch;
    for (const [index, stage] of this.#stages.entries()) {
      announce(stage.from);
      const name = expandWord(stage.base, this.#globalArgs, this.#escape);
      if (name === '') throw new ParseFailure(`base name (${stage.base}) should not be blank`);
      const isNamedStage = this.#stages.slice(0, index).some((each) => each.name === name.toLowerCase());
      const earlier = isNamedStage ? this.#built.get(name.toLowerCase()) : undefined;
      image = this.#buildStage(
        stage,
        earlier ?? (name === 'scratch' ? scratch : yield* baseImage(name)),
        announce,
      );
      this.#built.set(String(index), image).set(stage.name, image);
    }
    const { platforms } = this.#options;
    const labels = makeLabels([...image.config.labels, ...this.#options.labels]);
    const config = { ...image.config, labels, platforms };
    // Plans and lessons name images by their IDs, which for the default machine do not depend on the platform.
    const isDefault = platforms.every(({ os, architecture }) => os === 'linux' && architecture === 'amd64');
    return { digest: digestOf([image.digest, labels, ...(isDefault ? [] : platforms)]), config };
  }

  #buildStage({ body }: Stage, base: Image, announce: (instruction: Instruction) => void): Image {
    const hasPath = base.config.env.some((variable) => variable.startsWith('PATH='));
    let config = hasPath ? base.config : { ...base.config, env: [...base.config.env, defaultPath] };
    let hasCmd = false;
    const args = new Map<string, string>();
    const content: unknown[] = [base.digest];
    for (const { instruction, step } of body) {
      announce(instruction);
      const { keyword, text, heredocs, flags } = instruction;
      const env = variablesOf(config);
      const expand = (word: string): string => expandWord(word, new Map([...args, ...env]), this.#escape);
      if (step === undefined) this.#declare(instruction, args, env);
      else config = { ...config, ...step({ config, hasCmd, expand }) };
      hasCmd ||= keyword === 'CMD';
      content.push(text, heredocs);
      if (!skippedKeywords.includes(keyword)) continue;
      content.push([...args]);
      const from = flags.get('from');
      if (from !== undefined) content.push(this.#built.get(expand(from).toLowerCase())?.digest);
      else if (keyword !== 'RUN' || flags.has('mount')) content.push(this.#options.contextHash);
    }
    return { digest: digestOf([content, config]), config };
  }

  /** Applies an `ARG`. A value comes from `--build-arg`, else from its default, else from the preamble. */
  #declare(
    { argument }: Instruction,
    args: Map<string, string>,
    env: readonly (readonly [string, string])[],
  ): void {
    for (const word of splitWords(argument, this.#escape)) {
      const [name, given] = splitPair(word);
      const value =
        this.#options.buildArgs.get(name) ??
        (word.includes('=')
          ? expandWord(given, new Map([...args, ...env]), this.#escape)
          : this.#globalArgs.get(name));
      if (value !== undefined) args.set(name, value);
    }
  }
}

function readFrom(from: Instruction): Stage {
  const words = from.argument.split(/\s+/);
  const [base = '', as = '', name = ''] = words;
  if (base === '' || (words.length !== 1 && (words.length !== 3 || as.toUpperCase() !== 'AS'))) {
    throw new ParseFailure('FROM requires either one or three arguments');
  }
  if (name !== '' && !/^[a-z][a-z0-9_.-]*$/i.test(name)) {
    const rule = "name can't start with a number or contain symbols";
    throw new ParseFailure(`invalid name for build stage: ${JSON.stringify(name)}, ${rule}`);
  }
  return { from, base, name: name.toLowerCase(), body: [] };
}

/** The arguments that BuildKit defines for every build. */
function platformArgs(
  prefix: 'BUILD' | 'TARGET',
  platform: Platform,
): readonly (readonly [string, string])[] {
  const architecture = goArchitecture(platform.architecture);
  return [
    [`${prefix}PLATFORM`, `${platform.os}/${architecture}`],
    [`${prefix}OS`, platform.os],
    [`${prefix}ARCH`, architecture],
    [`${prefix}VARIANT`, ''],
  ];
}

function digestOf(content: unknown): string {
  return `sha256:${sha256(JSON.stringify(content))}`;
}
