// Carries the settings of services (`--set`) over to an exported workload, as their author would have written them.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { applyChanges } from '../../lab/fixes/edit-file.ts';
import { fileChanges } from '../../lab/fixes/forms.ts';
import type { Session } from '../../lab/session/session.ts';
import { SettingEffects } from '../../lab/session/settings.ts';
import { parseSetting, setFlags, settingName } from '../../lab/setup/settings.ts';
import { parseCommandLine } from '../../simulation/docker/command-line/parse.ts';
import { serviceCreate } from '../../simulation/docker/commands/service-create.ts';
import { masked } from '../io/hiding/masks.ts';
import type { Project } from '../project/project.ts';
import type { ExportedWorkload } from './workloads.ts';

/** The settings that have changed a service in the run. */
function changesIn(session: Session) {
  const { set = [] } = session.beginning;
  const settingEffects = session.feature(SettingEffects).byText;
  return [...new Set(set)].flatMap((text) => {
    const [setting, change] = [parseSetting(text), settingEffects.get(text)?.change];
    // Refuse a setting with a password, which would otherwise be written into the exported script.
    if (masked(text) !== text) throw refusal(text);
    // The exported script would give the setting to every definition of the service.
    if (settingEffects.get(text)?.isRedefined) throw refusal(text);
    return 'service' in setting && change !== undefined ? { text, ...setting, ...change } : [];
  });
}

function refusal(text: string): ScenarioFailure {
  return new ScenarioFailure(
    `the script cannot carry the setting ${settingName(text)}: make that change in the file`,
  );
}

/** @throws ScenarioFailure if a setting has no key that swarmlab can write, or its stack has several files */
export function stacksWithSettings(stacks: Project['stacks'], session: Session): Project['stacks'] {
  return changesIn(session).reduce((all, { text, before, after }) => {
    const file = all.findLast(({ stack }) => before.name.startsWith(`${stack}_`));
    const changes = file ? fileChanges(before, () => after, before.name.slice(file.stack.length + 1)) : [];
    // Refuse changes to networks and volumes: a spec has their IDs and full names, not the names in the stack file.
    const isExact = changes.every(({ at }) => !['networks', 'volumes'].includes(at[2] ?? ''));
    if (changes.length === 0 || !isExact || file?.overrides?.length) throw refusal(text);
    return all.map((each) => (each === file ? { ...each, text: applyChanges(each.text, changes) } : each));
  }, stacks);
}

/**
 * Defines a function `docker` that puts each flag before the image of `docker service create`, where it wins over the
 * script's own.
 * @throws ScenarioFailure if that command has no such flag, or the script may reach docker without the function
 */
export function scriptWithSettings(workload: ExportedWorkload, session: Session): ExportedWorkload {
  const { flags = [] } = serviceCreate;
  const [variable] = session.variables.given.keys();
  if (variable !== undefined) throw refusal(variable);
  // The script's own commands would not give labels and links to the added machines.
  const [size] =
    [...session.feature(SettingEffects).byText].find(([, { added = [] }]) => added.length > 0) ?? [];
  if (size !== undefined && /\bnode update\b.*--label-|\blab link\b/.test(workload.text)) throw refusal(size);
  // An unsafe line may change PATH, after which `command docker` would miss the runner's guards.
  const mayBypass =
    workload.usesSsh || workload.unsafeLines.length > 0 || /\bsudo\b|\bdocker *\(\)/.test(workload.text);
  const lines = changesIn(session).flatMap(({ text, flag, value, before, words }) => {
    const name = [flag, flag.replace(/-add$/, '')].find((each) => flags.some(({ name }) => name === each));
    const isCreate = words.slice(0, 3).join(' ') === 'docker service create';
    if (name === undefined || !isCreate || mayBypass) throw refusal(text);
    const operands = parseCommandLine(words.slice(3), flags, false).args.length;
    return [
      `  # ${setFlags([settingName(text)])}`,
      `  if [[ "$* " == 'service create'*' --name'[' =']${quoted(`${before.name} `)}* ]]; then`,
      `    set -- "\${@:1:$#-${operands}}" ${quoted(`--${name}=${value}`)} "\${@: -${operands}}"`,
      '  fi',
    ];
  });
  if (lines.length === 0) return workload;
  return {
    ...workload,
    text: ['docker() {', ...lines, '  command docker "$@"', '}', 'export -f docker', workload.text].join(
      '\n',
    ),
  };
}
