// Finds the references to variables in a stack file, and classifies them: whether Docker or only a container reads the
// value, whether it may be a secret, and whether it affects the result of a test.

import {
  isMapping,
  isSequence,
  type Mapping,
  printValue,
  type Value,
} from '../../../simulation/docker/compose/value.ts';

/** One reference to a variable. */
export interface Use {
  /** The keys that lead to the value, without list indexes. */
  readonly path: readonly string[];
  /** The text of the value before and after the reference. */
  readonly before: string;
  readonly after: string;
  readonly hasDefault: boolean;
}

/** The references by variable, and all text of the file. */
export function usesIn(contents: readonly Mapping[]): {
  readonly uses: ReadonlyMap<string, readonly Use[]>;
  readonly text: string;
} {
  const uses = new Map<string, Use[]>();
  const texts: string[] = [];
  const add = (name: string, use: Use): void => {
    uses.set(name, [...(uses.get(name) ?? []), use]);
  };
  const walk = (value: Value, path: readonly string[]): void => {
    if (path[0] === 'services' && path.slice(2).join('.') === 'environment')
      for (const name of inheritedNames(value))
        add(name, { path, before: `${name}=`, after: '', hasDefault: true });
    if (isSequence(value)) for (const item of value) walk(item, path);
    else if (isMapping(value)) for (const [key, item] of value) walk(item, [...path, key]);
    else if (typeof value !== 'string') texts.push(JSON.stringify(value));
    else {
      texts.push(value);
      for (const match of value.matchAll(/\$\$|\$\{([a-z_]\w*)(:?-)?[^}]*\}|\$([a-z_]\w*)/gi)) {
        const name = match[1] ?? match[3];
        if (name === undefined) continue;
        const [before, after] = [value.slice(0, match.index), value.slice(match.index + match[0].length)];
        // An extension field takes effect only where an alias repeats it, but it is still interpolated.
        const usedAt = path[0]?.startsWith('x-') ? ['services', '', 'environment'] : path;
        add(name, { path: usedAt, before, after, hasDefault: match[2] !== undefined });
      }
    }
  };
  walk(contents, []);
  return { uses, text: texts.join(' ') };
}

/** These variables describe the user's computer, and would misdirect the simulated shell and its docker client. */
const clientVariable = /^(?:PATH$|DOCKER_)/;

/** The names of the `environment` entries without a value. Docker takes their values from its own environment. */
function inheritedNames(environment: Value): readonly string[] {
  let entries: readonly Value[] = [];
  if (isSequence(environment)) entries = environment;
  if (isMapping(environment))
    entries = [...environment].map(([name, value]) => `${name}=${printValue(value ?? '')}`);
  return entries
    .flatMap((entry) => /^([a-z_]\w*)=?$/i.exec(printValue(entry))?.[1] ?? [])
    .filter((name) => !clientVariable.test(name));
}

/** The text before a variable, with the key of its mapping. */
export function settingBefore({ path, before }: Use): string {
  return `${path.at(-1)}=${before}`.replace(/^(?:labels|command|environment)=/, '');
}

/**
 * The labels and options by which a proxy routes. Its middlewares may hold passwords, and so may a rule for
 * headers.
 */
const routeSetting =
  /^(?:traefik\.(?:enable|docker\.|swarm\.|constraint|tags|domain|backend=|(?:[\w-]+\.)?frontend\.(?:rule|entrypoints)|http\.(?:routers|services)\.)|caddy(?:_\d+|_ingress_network)?=|VIRTUAL_(?:HOST|PATH)=|com\.df\.service(?:Domain|Path)\b|--(?:(?:providers\.)?(?:docker|swarm)\.(?:network|constraints|exposed|domain)|constraints|entrypoints\.)(?!.* --))(?!.*(?:header|query))/i;

export function isContainerOnly(use: Use): boolean {
  const { path } = use;
  if (routeSetting.test(settingBefore(use))) return false;
  return /^(?:environment|command|entrypoint|(?:deploy\.)?labels|healthcheck\.test|logging\.options|build)(?:\.|$)/.test(
    path.slice(2).join('.'),
  );
}

/** Whether the value may be a credential at this use. Other uses describe the swarm, such as a name, port or path. */
export function isPrivateUse(use: Use): boolean {
  const isDriverOption = /\.(?:driver_opts\.(?!(?:type|device)$)|credential_spec\.)/.test(use.path.join('.'));
  return isDriverOption || isContainerOnly(use);
}

/** Whether the value at this use affects an address, or how a service survives a failure. An image's tag does not. */
export function decidesResult(use: Use): boolean {
  if (use.path[0] === 'volumes') return /^(?:name|driver|type)$/.test(use.path.at(-1) ?? '');
  if (use.path[0] !== 'services' || isContainerOnly(use)) return false;
  const key = use.path.slice(2).join('.');
  if (key === 'image') return !use.before.includes(':') && !use.after.includes('/');
  if (/^volumes(?:\.source)?$/.test(key)) return !use.before.includes(':');
  return isInSite(use) || /^(?:ports|deploy\.(?!labels)|healthcheck|stop_)/.test(key);
}

/** Whether the variable is in the host name or the rule of a site. */
export function isInSite(use: Use): boolean {
  return /^(?:traefik\..*\.rule|caddy(?:_\d+)?|VIRTUAL_HOST|com\.df\.serviceDomain)=/.test(
    settingBefore(use),
  );
}
