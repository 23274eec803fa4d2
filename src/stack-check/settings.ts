// Reads `swarmlab.yml`, the user's settings next to the stack file.

import { parseDocument } from 'yaml';
import { ScenarioFailure } from '../base/failure.ts';
import { type Check, list, mapOf, number, oneOf, options, text, time } from '../base/validate.ts';
import { optionOrAlias } from '../campaign/option-alias.ts';
import { checkProperty } from '../session/conditions/parse.ts';
import type { ImageSettings } from './images.ts';
import { type FindingName, findingNames } from './result.ts';

export interface Settings {
  readonly managers?: number;
  readonly workers?: number;
  /** By image name without tag, as the stack file has it. */
  readonly images: ReadonlyMap<string, ImageSettings>;
  readonly properties: readonly string[];
  readonly accept: readonly Acceptance[];
  readonly survive: readonly string[];
}

export interface Acceptance {
  readonly finding: FindingName;
  /** Absent: every service. */
  readonly service?: string;
  readonly reason: string;
}

interface ImageYaml {
  readonly responds_after?: string;
  /** The released name of `responds_after`. */
  readonly answers_after?: string;
  readonly stops_in?: string;
  readonly data?: readonly string[];
  readonly writer?: 'single' | 'own' | 'any';
}

interface AcceptanceYaml extends Partial<Acceptance> {
  /** The released name of `finding`. */
  readonly weakness?: FindingName;
}

interface SettingsYaml {
  readonly managers?: number;
  readonly workers?: number;
  readonly images?: Readonly<Record<string, ImageYaml>>;
  readonly properties?: readonly string[];
  /** The released name of `properties`. */
  readonly promises?: readonly string[];
  readonly accept?: readonly AcceptanceYaml[];
  readonly survive?: readonly string[];
}

const stops: Check = (what, value) => (value === 'ignores' ? undefined : time(what, value));

const findingName = oneOf(...findingNames);

const property: Check = (place, value) => {
  text(place, value);
  checkProperty(place, String(value));
};

const check = options<SettingsYaml>({
  managers: number,
  workers: number,
  images: mapOf(
    options<ImageYaml>({
      responds_after: time,
      answers_after: time,
      stops_in: stops,
      data: list(text),
      writer: oneOf('single', 'own', 'any'),
    }),
  ),
  properties: list(property),
  promises: list(property),
  accept: list(
    options<AcceptanceYaml>({ finding: findingName, weakness: findingName, service: text, reason: text }),
  ),
  survive: list(text),
});

export const noSettings: Settings = { images: new Map(), properties: [], accept: [], survive: [] };

/**
 * @param file the file name, for error messages
 * @throws ScenarioFailure with the place of the first invalid setting
 */
export function readSettings(content: string, file: string): Settings {
  const document = parseDocument(content);
  const [error] = document.errors;
  if (error !== undefined) throw new ScenarioFailure(`${file}: ${error.message.split(/:?\n/)[0]}`);
  const yaml: SettingsYaml = document.toJS() ?? {};
  check(file, yaml);
  const { images = {}, properties = [], promises = [], accept = [], survive = [], ...size } = yaml;
  return {
    ...size,
    images: new Map(
      Object.entries(images).map(([name, image]) => [name, imageSettingsOf(`${file}.images.${name}`, image)]),
    ),
    properties: [...properties, ...promises],
    accept: accept.map((entry, i) => acceptanceOf(`${file}.accept[${i}]`, entry)),
    survive,
  };
}

function acceptanceOf(place: string, entry: AcceptanceYaml): Acceptance {
  const finding = optionOrAlias(place, entry, 'finding', 'weakness');
  const { service, reason } = entry;
  if (finding === undefined)
    throw new ScenarioFailure(`${place} needs a finding: the name in parentheses in the report`);
  if (reason === undefined)
    throw new ScenarioFailure(`${place} needs a reason: say why the finding is acceptable`);
  return { finding, ...(service !== undefined && { service }), reason };
}

function imageSettingsOf(place: string, image: ImageYaml): ImageSettings {
  const respondsAfter = optionOrAlias(place, image, 'responds_after', 'answers_after');
  const { stops_in, data, writer } = image;
  return {
    ...(respondsAfter !== undefined && { respondsAfter }),
    ...(stops_in !== undefined && { stopsIn: stops_in }),
    ...(data !== undefined && { data }),
    ...(writer !== undefined && { writer }),
  };
}
