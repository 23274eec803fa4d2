// What an operator says besides the stack file: `swarmlab.yml` beside it.

import { parseDocument } from 'yaml';
import { ScenarioFailure } from '../base/failure.ts';
import { type Check, list, mapOf, number, oneOf, options, text, time } from '../base/validate.ts';
import { checkProperty } from '../session/conditions/parse.ts';
import type { ImageSettings } from './images.ts';
import { type WeaknessName, weaknessNames } from './result.ts';

export interface Settings {
  readonly managers?: number;
  readonly workers?: number;
  /** By image name without tag, as the stack file has it. */
  readonly images: ReadonlyMap<string, ImageSettings>;
  readonly promises: readonly string[];
  readonly accept: readonly Acceptance[];
  readonly survive: readonly string[];
}

export interface Acceptance {
  readonly weakness: WeaknessName;
  /** Absent: every service. */
  readonly service?: string;
  readonly reason: string;
}

interface WrittenImage {
  readonly answers_after?: string;
  readonly stops_in?: string;
  readonly data?: readonly string[];
  readonly writer?: 'single' | 'own' | 'any';
}

interface Written {
  readonly managers?: number;
  readonly workers?: number;
  readonly images?: Readonly<Record<string, WrittenImage>>;
  readonly properties?: readonly string[];
  /** The released name of `properties`. */
  readonly promises?: readonly string[];
  readonly accept?: readonly Acceptance[];
  readonly survive?: readonly string[];
}

const stops: Check = (what, value) => (value === 'ignores' ? undefined : time(what, value));

const property: Check = (place, value) => {
  text(place, value);
  checkProperty(place, String(value));
};

const check = options<Written>({
  managers: number,
  workers: number,
  images: mapOf(
    options<WrittenImage>({
      answers_after: time,
      stops_in: stops,
      data: list(text),
      writer: oneOf('single', 'own', 'any'),
    }),
  ),
  properties: list(property),
  promises: list(property),
  accept: list(options<Acceptance>({ weakness: oneOf(...weaknessNames), service: text, reason: text })),
  survive: list(text),
});

export const noSettings: Settings = { images: new Map(), promises: [], accept: [], survive: [] };

/** @param file its name, for complaints @throws ScenarioFailure in one sentence that names the place */
export function readSettings(content: string, file: string): Settings {
  const document = parseDocument(content);
  const [error] = document.errors;
  if (error !== undefined) throw new ScenarioFailure(`${file}: ${error.message.split(/:?\n/)[0]}`);
  const written: Written = document.toJS() ?? {};
  check(file, written);
  for (const [i, { weakness, reason }] of (written.accept ?? []).entries()) {
    const missing = weakness === undefined ? 'weakness' : reason === undefined ? 'reason' : undefined;
    if (missing !== undefined)
      throw new ScenarioFailure(
        `${file}.accept[${i}] needs a ${missing}, so that whoever reads it later knows why`,
      );
  }
  const { images = {}, properties = [], promises = [], accept = [], survive = [], ...size } = written;
  return {
    ...size,
    images: new Map(Object.entries(images).map(([image, said]) => [image, settingsOf(said)])),
    promises: [...properties, ...promises],
    accept,
    survive,
  };
}

function settingsOf({ answers_after, stops_in, data, writer }: WrittenImage): ImageSettings {
  return {
    ...(answers_after !== undefined && { answersAfter: answers_after }),
    ...(stops_in !== undefined && { stopsIn: stops_in }),
    ...(data !== undefined && { data }),
    ...(writer !== undefined && { writer }),
  };
}
