// The properties of a project: the user's own, or else the default ones.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { compareNames } from '../../lab/base/name-order.ts';
import { timeText } from '../../lab/base/time.ts';
import { nearestWord } from '../../lab/base/validate.ts';
import { type Property, serviceOf } from '../../lab/properties/conditions/condition.ts';
import { withServicesRenamed } from '../../lab/properties/conditions/full-names.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { electionLimit, replacementLimit } from '../../lab/properties/default-limits.ts';
import type { MachineShape } from '../../simulation/cluster/shape.ts';
import type { Settings } from './load/settings.ts';
import { addressesOf, ifRouted, isPlainPort } from './routes/addresses.ts';
import { dataPaths } from './services/behaviour.ts';
import { serviceCalled } from './services/names.ts';
import type { StackService } from './services/services.ts';
import { isLongRunning } from './services/services.ts';

/** The quorum property for machines that stay away or restart. Without `machines`, limits assume default ticks. */
export function quorumProperty(machines: readonly MachineShape[] = []): string {
  return `has quorum within ${timeText(electionLimit(machines))}`;
}

/** The quorum property for random faults. Its default limit lets a manager come back from a network fault. */
export const rejoinProperty = 'has quorum';

export function runningProperty(service: string, count = 1, machines: readonly MachineShape[] = []): string {
  return `${service}.running >= ${count} within ${timeText(replacementLimit(machines))}`;
}

/**
 * The default properties: the managers have a quorum, each address and service comes back, and each service keeps its
 * data unless the user accepts the loss.
 */
export function projectProperties(
  services: readonly StackService[],
  { accept }: Settings,
  machines: readonly MachineShape[],
): readonly string[] {
  const running = services.filter(isLongRunning).sort((a, b) => compareNames(a.name, b.name));
  const mayLoseData = ({ name }: StackService): boolean =>
    accept.some(
      ({ finding, service = name }) =>
        service === name && (finding === 'data-left-behind' || finding === 'data-not-in-volume'),
    );
  const withData = running.filter(
    (service) => dataPaths(service, services).length > 0 && !mayLoseData(service),
  );
  return [
    rejoinProperty,
    ...addressesOf(services).flatMap((each) =>
      isPlainPort(each)
        ? []
        : `${each.address} responds${ifRouted(each)} within ${timeText(replacementLimit(machines))}`,
    ),
    ...running.map(({ name }) => runningProperty(name, 1, machines)),
    ...withData.map(({ name }) => `${name} keeps its data`),
  ];
}

/**
 * Parses properties, and names their services as the swarm does: STACK_SERVICE.
 * @throws ScenarioFailure for a property about a service that does not run, unless services may be added later
 */
export function userProperties(
  lines: readonly string[],
  services: readonly StackService[],
  mayGrow = false,
): readonly Property[] {
  return lines.map((line) => withFullName(parseProperty(line), services, mayGrow));
}

/** A pattern for the words before the service's name in the text of a property. */
const beforeService = String.raw`(?:(?:always|never|eventually|sometimes)[\s,:]+)?(?:(?:converged|tasks|update|failed|image)\s+)?`;

/** The text of a result of `userProperties` with full service names, which is how a plan has to state it. */
export function fullText({ text, condition }: Property): string {
  const [written, full] = [serviceOf(parseProperty(text).condition), serviceOf(condition)];
  if (written === undefined || full === undefined) return text;
  const service = new RegExp(`^(${beforeService})${written.replace(/\W/g, '\\$&')}(?![\\w-])`, 'i');
  const named = text.replace(service, (_, before) => before + full);
  const from = 'from' in condition ? condition.from : undefined;
  return from === undefined ? named : named.replace(/(?<=\sfrom\s+)\S+/, () => from);
}

/** Gives a measurement the full names of its services. Unknown names stay, as their services may be created later. */
export function measuredInProject(property: Property, services: readonly StackService[]): Property {
  const named = withFullName(property, services, /* mayGrow */ true);
  return { ...named, fullText: fullText(named) };
}

function withFullName(property: Property, services: readonly StackService[], mayGrow: boolean): Property {
  const { condition, text } = property;
  const fullNameOf = (service: string): string => {
    const match = serviceCalled(service, services);
    if (match !== undefined) return match.fullName;
    if (mayGrow) return service;
    const names = services.map(({ name }) => name).sort((a, b) => (a < b ? -1 : 1));
    const suggestion = nearestWord(service, names);
    throw new ScenarioFailure(
      `the property "${text}" is about ${service}, and the services that run are: ${names.join(', ') || 'none'}${suggestion === undefined ? '' : `; did you mean ${suggestion}?`}`,
    );
  };
  return { ...property, condition: withServicesRenamed(condition, fullNameOf) };
}
