// `ufw`: edits the firewall of the current machine (sim/firewall.ts). Its output is that of ufw 0.36.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import {
  disabledFirewall,
  type Firewall,
  type FirewallRule,
  isAdmitting,
} from '../../../simulation/sim/firewall.ts';
import { strftime } from '../../../simulation/text/calendar.ts';
import type { Call, ShellProgram } from '../../bash/shell.ts';
import type { ProgramContext } from '../program-context.ts';
import { formatRules, notSimulated, parseRule, profiles, UfwError } from './ufw-rule.ts';

/** The result of a command. */
interface Outcome {
  readonly text: string;
  /** The new firewall, if the command changes it. */
  readonly firewall?: Firewall;
  /** What the user has to confirm first, unless `--force` is given. */
  readonly question?: string;
}

export function ufwProgram({ session }: ProgramContext): ShellProgram {
  return function* (call) {
    const { args, env, output, errors, shell } = call;
    const flags = args.filter((arg) => /^(?:--force|-f|--dry-run)$/.test(arg));
    const words = args.filter((arg) => !flags.includes(arg));
    const before = session.swarm.world.firewallOf(shell.host);
    try {
      if (flags.includes('--dry-run')) throw notSimulated("Option '--dry-run'");
      const { text, firewall, question } = evaluate(words, before, env.has('SSH_CONNECTION'), session.date);
      if (firewall !== undefined && shell.system.rejectWrite !== undefined) {
        shell.system.rejectWrite(`a condition must be read-only, and \`ufw ${args.join(' ')}\` is not`);
        return 1;
      }
      const isConfirmed = question === undefined || flags.length > 0 || (yield* confirm(call, question));
      if (isConfirmed && firewall !== undefined && !equalData(firewall, before)) {
        session.swarm.fault({ kind: 'firewall', host: shell.host, firewall });
      }
      yield* output.write(`${isConfirmed ? text : 'Aborted'}\n`);
      return 0;
    } catch (error) {
      if (!(error instanceof UfwError)) throw error;
      if (error.omission !== undefined) shell.omit('ufw', error.omission);
      errors.print(`ERROR: ${error.message}\n`);
      return 1;
    }
  };
}

function* confirm({ input, output }: Call, question: string): Fiber<boolean> {
  yield* output.write(`${question}Proceed with operation (y|n)? `);
  return /^y(?:es)?$/i.test((yield* input.line()).trim());
}

/** @param now microseconds since 1970 */
function evaluate(words: readonly string[], firewall: Firewall, isOverSsh: boolean, now: number): Outcome {
  const [command = '', argument = ''] = words;
  switch (command) {
    case 'enable':
      return {
        text: 'Firewall is active and enabled on system startup',
        firewall: { ...firewall, enabled: true },
        ...(isOverSsh && { question: 'Command may disrupt existing ssh connections. ' }),
      };
    case 'disable':
      return {
        text: 'Firewall stopped and disabled on system startup',
        firewall: { ...firewall, enabled: false },
      };
    case 'reload':
      return { text: firewall.enabled ? 'Firewall reloaded' : 'Firewall not enabled (skipping reload)' };
    case 'reset':
      return reset(isOverSsh, now);
    case 'default':
      return setPolicy(firewall, argument, words[2] ?? 'incoming');
    case 'status':
      return { text: status(firewall, argument) };
    case 'logging':
      return { text: argument === 'off' ? 'Logging disabled' : 'Logging enabled' };
    case 'version':
    case '--version':
      return { text: 'ufw 0.36.2' };
    case 'app':
      if (argument !== 'list') throw notSimulated(`'ufw app ${argument}'`);
      return { text: ['Available applications:', ...profiles.keys()].join('\n  ') };
    case 'show':
    case 'help':
    case '--help':
      throw notSimulated(`'ufw ${command}'`);
    case '':
      throw new UfwError('not enough args');
    default:
      return changeRules(firewall, words);
  }
}

function reset(isOverSsh: boolean, now: number): Outcome {
  const suffix = strftime('%Y%m%d_%H%M%S', now);
  const lines = ['user', 'before', 'after', 'user6', 'before6', 'after6'].map(
    (name) => `Backing up '${name}.rules' to '/etc/ufw/${name}.rules.${suffix}'\n`,
  );
  const warning = isOverSsh ? 'This may disrupt existing ssh connections. ' : '';
  return {
    text: lines.join(''),
    firewall: disabledFirewall,
    question: `Resetting all rules to installed defaults. ${warning}`,
  };
}

function setPolicy(firewall: Firewall, word: string, given: string): Outcome {
  const policy = (['allow', 'deny', 'reject'] as const).find((each) => each === word.toLowerCase());
  const direction = given
    .toLowerCase()
    .replace(/^input$/, 'incoming')
    .replace(/^output$/, 'outgoing')
    .replace(/^forward$/, 'routed');
  if (policy === undefined || !/^(?:incoming|outgoing|routed)$/.test(direction)) {
    throw new UfwError('Invalid syntax');
  }
  if (direction === 'outgoing' && policy !== 'allow') throw filteringError();
  const text = `Default ${direction} policy changed to '${policy}'\n(be sure to update your rules accordingly)`;
  // Docker's own rules decide about forwarded traffic before this policy does.
  return direction === 'incoming' ? { text, firewall: { ...firewall, policy } } : { text };
}

function filteringError(): UfwError {
  return notSimulated('Blocking outgoing or routed traffic', 'use `lab cut FROM TO`');
}

function status({ enabled, policy, rules }: Firewall, style: string): string {
  if (!/^(?:verbose|numbered|)$/.test(style)) throw new UfwError('Invalid syntax');
  if (!enabled) return 'Status: inactive';
  const details = `\nLogging: on (low)\nDefault: ${policy} (incoming), allow (outgoing), deny (routed)\nNew profiles: skip`;
  return `Status: active${style === 'verbose' ? details : ''}${formatRules(rules, style)}`;
}

/** `[rule|route] [delete|insert NUMBER|prepend] RULE`, and `delete NUMBER`. */
function changeRules(firewall: Firewall, given: readonly string[]): Outcome {
  const words = given.slice(/^(?:rule|route)$/.test(given[0] ?? '') ? 1 : 0);
  const [verb = '', number = ''] = words;
  if (verb === 'delete' && /^\d+$/.test(number)) return deleteByNumber(firewall, Number(number));
  const skipped = verb === 'insert' ? 2 : verb === 'delete' || verb === 'prepend' ? 1 : 0;
  const parsed = parseRule(words.slice(skipped), given[0] === 'route');
  if (parsed.some((rule) => rule.direction !== 'in' && !isAdmitting(rule))) throw filteringError();
  const position = verb === 'insert' ? Number(number) : verb === 'prepend' ? 1 : undefined;
  if (verb === 'insert' && firewall.rules[Number(number) - 1] === undefined) {
    throw new UfwError(`Invalid position '${number}'`);
  }
  const rules = [...firewall.rules];
  // The rule is inserted before these, in each family before the first that the family has.
  const following = position === undefined ? undefined : rules.slice(position - 1);
  const lines = parsed.map((rule) => {
    const text = verb === 'delete' ? deleteRule(rules, rule) : addRule(rules, rule, following);
    return report(firewall, text, rule);
  });
  return { text: lines.join('\n'), firewall: { ...firewall, rules } };
}

function report({ enabled }: Firewall, text: string, { isIpv6 }: FirewallRule): string {
  return `${!enabled && text.startsWith('Rule ') ? 'Rules updated' : text}${isIpv6 ? ' (v6)' : ''}`;
}

function deleteByNumber(firewall: Firewall, number: number): Outcome {
  const rule = firewall.rules[number - 1];
  if (rule === undefined) throw new UfwError(`Could not find rule '${number}'`);
  return {
    text: report(firewall, 'Rule deleted', rule),
    firewall: { ...firewall, rules: firewall.rules.toSpliced(number - 1, 1) },
    question: `Deleting:\n ${commandOf(rule)}\n`,
  };
}

/** A rule in the shortest syntax that adds it. */
function commandOf({ action, direction, device, from, to, ports, protocol, profile }: FirewallRule): string {
  const start = [direction === 'fwd' ? 'route' : '', action];
  if (direction === 'out' || device !== '')
    start.push(direction.replace('fwd', 'in'), device && `on ${device}`);
  const clauses =
    from + to + device === '' && ports !== ''
      ? [profile || ports + (protocol && `/${protocol}`)]
      : [
          from && `from ${from}`,
          to + ports && `to ${to || 'any'}`,
          profile ? `app ${profile}` : ports && `port ${ports}`,
          profile ? '' : protocol && `proto ${protocol}`,
        ];
  return [...start, ...clauses].filter((word) => word !== '').join(' ');
}

/** The index of the rule that matches the same traffic, or -1. */
function indexOfMatch(rules: readonly FirewallRule[], rule: FirewallRule): number {
  return rules.findIndex((each) => equalData({ ...each, action: rule.action, comment: rule.comment }, rule));
}

function deleteRule(rules: FirewallRule[], rule: FirewallRule): string {
  const at = indexOfMatch(rules, rule);
  if (rules[at]?.action !== rule.action) return 'Could not delete non-existent rule';
  rules.splice(at, 1);
  return 'Rule deleted';
}

/**
 * IPv4 rules come before IPv6 rules.
 * @param following the rules that it is inserted before; undefined: it is appended
 */
function addRule(
  rules: FirewallRule[],
  rule: FirewallRule,
  following: readonly FirewallRule[] | undefined,
): string {
  const at = indexOfMatch(rules, rule);
  if (at >= 0 && following !== undefined) return 'Skipping inserting existing rule';
  if (at >= 0 && equalData(rules[at], rule)) return 'Skipping adding existing rule';
  if (at >= 0) {
    rules[at] = rule;
    return 'Rule updated';
  }
  const end = rule.isIpv6 ? rules.length : rules.filter(({ isIpv6 }) => !isIpv6).length;
  const next = following
    ?.map((each) => indexOfMatch(rules, { ...each, isIpv6: rule.isIpv6 }))
    .find((i) => i >= 0);
  rules.splice(next ?? end, 0, rule);
  return following === undefined ? 'Rule added' : 'Rule inserted';
}
