// The options of `lab.program`, which describe how the simulated program of a service behaves, and their
// conversion to a `ServiceProgram`. In the comments on the options, "it" is that program.

import { parseDuration } from '../../simulation/model/duration.ts';
import { parseBytes } from '../../simulation/model/encoding/size.ts';
import type { ServiceProgram } from '../../simulation/model/images/service-program.ts';
import {
  type ProductName,
  type ProxyProgram,
  productNames,
  type ServerName,
  serverNames,
} from '../../simulation/model/proxy/types.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { quoted } from '../base/shell-words.ts';
import {
  boolean,
  type Check,
  list,
  oneOf,
  options,
  parsed,
  text,
  time,
  webAddress,
} from '../base/validate.ts';
import { type ImageScript, imageBehaviour } from './image.ts';
import { parseRoute } from './routes.ts';

export interface ProgramScript extends Pick<ImageScript, 'stop' | 'needs'> {
  /** The time from its start to its first response. Default: `0s`. */
  readonly listensAfter?: string;
  /** Its task starts only when it responds, as with a `HEALTHCHECK` in the image. */
  readonly startsWhenReady?: boolean;
  /** Its exit code after the time of `stop`. Default: 0. */
  readonly stopCode?: number;
  /** It starts without the services that it needs, and only fails its requests. */
  readonly startsAlone?: boolean;
  /** It is this reverse proxy, and routes requests by the labels of services. `nginx` and `caddy` read no labels. */
  readonly proxy?: ProductName | ServerName;
  /** `ADDRESS=SERVICE`: it passes the requests for an address to a service, by name. Options follow after spaces. */
  readonly route?: readonly string[];
  /** The addresses whose route is a guess. Only `responds if routed` can hold for them. */
  readonly presumed?: readonly string[];
  /** The services of `route` that it looks up only at its start, as nginx does. A name may start with `tasks.`. */
  readonly resolvesOnce?: readonly string[];
  /** `KEY=VALUE` from the files of Traefik, with options in lower case. After `source=file`, they replace its flags. */
  readonly proxySetting?: readonly string[];
  /** The version of the Engine API that the proxy insists on, such as `1.24`, or `none` if it has no access. */
  readonly proxyApi?: string;
  /** The memory that it uses, such as `900m`, or `heap` for the initial heap that its Java options set. */
  readonly memory?: string;
  /** It is a job, and exits with 0 after this time. */
  readonly endsAfter?: string;
  /** It exits at startup unless one of these variables is set. */
  readonly requires?: readonly string[];
  /**
   * It exits at startup if its container has one of these, unless `requires` is met: a variable (`NAME` or
   * `NAME=VALUE`), a `--flag`, or the target of a mount.
   */
  readonly refuses?: readonly string[];
  /** Its command and its health check count as working, even if they can be run. */
  readonly alwaysWorks?: boolean;
  /** The paths in its container that the property `keeps its data` checks. */
  readonly data?: readonly string[];
  /** Like `data`, for paths at which every machine has the same files. */
  readonly sharedData?: readonly string[];
  /** The services of the cluster that replicates its data, including itself. */
  readonly peers?: readonly string[];
}

export const exitCode: Check = (place, value) => {
  if (!Number.isInteger(value) || Number(value) < 0 || Number(value) > 255)
    throw new ScenarioFailure(`${place} must be an exit code from 0 to 255, such as 143`);
};

const apiVersion: Check = (place, value) => {
  if (typeof value !== 'string' || !/^(?:1\.\d+|none)$/.test(value))
    throw new ScenarioFailure(`${place} must be a version such as 1.24, or none`);
};

export const checkProgram = options<ProgramScript>({
  listensAfter: time,
  startsWhenReady: boolean,
  stop: text,
  stopCode: exitCode,
  memory: text,
  endsAfter: time,
  requires: list(text),
  refuses: list(text),
  needs: list(text),
  startsAlone: boolean,
  proxy: oneOf(...productNames, ...serverNames),
  route: list(text),
  presumed: list(text),
  resolvesOnce: list(text),
  proxySetting: list(text),
  proxyApi: apiVersion,
  alwaysWorks: boolean,
  data: list(text),
  sharedData: list(text),
  peers: list(text),
});

/** @throws ScenarioFailure for an invalid option */
export function serviceProgram(script: ProgramScript): ServiceProgram {
  checkProgram('program', script);
  const {
    listensAfter = '0s',
    endsAfter,
    memory,
    startsWhenReady = false,
    alwaysWorks = false,
    requires = [],
    refuses = [],
    data = [],
    sharedData = [],
    peers = [],
    startsAlone,
    stopCode = 0,
  } = script;
  const { stop, needs } = imageBehaviour({
    ...(script.stop !== undefined && { stop: script.stop }),
    ...(script.needs && { needs: script.needs }),
  });
  const proxy = proxyProgram(script);
  if (stopCode !== 0 && stop === undefined)
    throw new ScenarioFailure('the exit code at the stop signal needs the time to stop: give that too');
  return {
    startup: parseDuration(listensAfter),
    ...(stop && { stop: stop.kind === 'exit' ? { ...stop, code: stopCode } : stop }),
    ...(needs && { needs: startsAlone ? { ...needs, without: 'starts' } : needs }),
    ...(proxy && { proxy }),
    ...(endsAfter !== undefined && { endsAfter: parseDuration(endsAfter) }),
    ...(memory !== undefined && {
      memory: memory === 'heap' ? memory : parsed('program.memory', memory, parseBytes),
    }),
    startsWhenReady,
    alwaysWorks,
    requires,
    ...(refuses.length > 0 && { refuses }),
    data,
    sharedData,
    peers,
  };
}

function proxyProgram(script: ProgramScript): ProxyProgram | undefined {
  const { route = [], presumed = [], resolvesOnce = [], proxySetting = [], proxyApi } = script;
  const proxy = productNames.find((name) => name === script.proxy);
  const server = serverNames.find((name) => name === script.proxy);
  if (proxy === undefined && (proxySetting.length > 0 || proxyApi !== undefined))
    throw new ScenarioFailure(
      'settings and an API version are for a proxy that reads labels: name its product too',
    );
  if (proxy === undefined && route.length === 0 && presumed.length + resolvesOnce.length > 0)
    throw new ScenarioFailure('only a route can be presumed or resolved once: give that too');
  if (proxy === undefined && route.length === 0) return undefined;
  return {
    ...(proxy && { product: proxy }),
    ...(server && { server }),
    routes: route.map(parseRoute),
    ...(presumed.length > 0 && { presumed: presumed.map((each) => webAddress(each)) }),
    ...(resolvesOnce.length > 0 && { resolvesOnce }),
    ...(proxySetting.length > 0 && { settings: proxySetting }),
    ...(proxyApi !== undefined && { api: proxyApi }),
  };
}

/** The `lab program` command line that is equivalent to these options. */
export function programLine(service: string, script: ProgramScript): string {
  const flags = Object.entries(script).flatMap(
    ([option, value]: [string, ProgramScript[keyof ProgramScript]]) => {
      const flag = `--${option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
      return value === true ? [flag] : [value || []].flat().flatMap((each) => [flag, String(each)]);
    },
  );
  return ['lab', 'program', service, ...flags].map(quoted).join(' ');
}
