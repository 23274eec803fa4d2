// Turns a remedy from lab/fixes/ into the parts of a fix. Their text uses the form in which the user has defined the
// service: flags, a stack file or TypeScript options.

import { TypedServices } from '../../lab/api/typed-services.ts';
import {
  createFlags,
  fileChanges,
  fileKeys,
  loginCommand,
  settingsFor,
  typedOptions,
  updateCommand,
} from '../../lab/fixes/forms.ts';
import { proposedTest } from '../../lab/fixes/health-tests.ts';
import type { Remedy } from '../../lab/fixes/remedies.ts';
import type { SettingKey } from '../../lab/observe/service-settings.ts';
import type { Session } from '../../lab/session/session.ts';
import { setFlags } from '../../lab/setup/settings.ts';
import { namespaceLabel } from '../../simulation/docker/compose/convert/namespace.ts';
import { registryOf } from '../../simulation/docker/service/auth.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import type { OfferedRemedy, RemedyPart } from './remedy-part.ts';

/** A script may scale a service on purpose, so `findFix` changes this setting only at creation or deploy. */
export const replicasSetting: SettingKey = 'deploy.replicas';

/** The parts of a suggestion. Empty if it does not apply. */
export function partsOf(suggestion: OfferedRemedy, session: Session): readonly RemedyPart[] {
  return [suggestion]
    .flat()
    .flatMap((part) => (part && 'edit' in part ? partFor(part, session) : part || []));
}

function partFor({ name, spec, action, edit, drawback }: Remedy, session: Session): RemedyPart | [] {
  const form = formOf(spec, session);
  // No command changes the mode of a service that exists.
  if (name === 'global' && form === updateCommand) return [];
  if (name === 'registryLogin') {
    const text = `${action} (${loginForm(spec, form, session)})`;
    return { setting: name, text, service: { name: spec.name, change: edit }, drawback };
  }
  const written = form(spec, edit);
  // Most remedies are never tried, and finding their settings takes milliseconds.
  let found: Partial<ReturnType<typeof settingsFor>>;
  const asSettings = () => {
    found ??= settingsFor(spec, edit, session.swarm) ?? {};
    return found;
  };
  // A `--set` option already shows Docker's flag, so only the other forms are printed beside it.
  const besideSet = form === createFlags ? '' : `${written}, or `;
  return {
    // A pin counts as a setting of its own, so that it can be combined with another change of the constraints.
    setting: name === 'pinToData' ? name : (fileChanges(spec, edit)[0]?.at.slice(2).join('.') ?? ''),
    text: `${action} (${written})`,
    get settings() {
      const { set } = asSettings();
      return set && { set, text: `${action} (${besideSet}${setFlags(set)})` };
    },
    service: { name: spec.name, change: (given) => (asSettings().edit ?? edit)(given) },
    // The option `health` has no command, because the lab object supplies a stand-in.
    drawback: name === 'healthCheck' && form === typedOptions ? undefined : drawback,
  };
}

/** The command for a new health check of a service. */
export function healthTestFor(spec: ServiceSpec, port: number, session: Session): string | undefined {
  return formOf(spec, session) === typedOptions ? 'check' : proposedTest(spec.task.container.image, port);
}

/** The form in which the user has defined the service. */
function formOf(spec: ServiceSpec, session: Session): typeof updateCommand {
  if (session.beginning.cluster.content?.services?.some(({ Name }) => Name === spec.name))
    return updateCommand;
  if (lookupLabel(spec.labels, namespaceLabel) !== undefined) return fileKeys;
  return session.feature(TypedServices).names.has(spec.name) ? typedOptions : createFlags;
}

function loginForm({ name, task }: ServiceSpec, form: typeof updateCommand, { docker }: Session): string {
  if (form === typedOptions) return 'withRegistryAuth: true';
  const { image } = task.container;
  const flag = '--with-registry-auth';
  const command =
    form === createFlags
      ? flag
      : form === fileKeys
        ? `docker stack deploy ${flag}`
        : `docker service update ${flag} ${name}`;
  const isLoggedIn = [...docker.logins.values()].some((credentials) => credentials.has(registryOf(image)));
  return isLoggedIn ? command : `${loginCommand(image)}, then ${command}`;
}
