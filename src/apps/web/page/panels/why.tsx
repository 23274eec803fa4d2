// The Why panel: a summary line, then the chain of causes from the user's action to the outcome.

import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { ExplanationLink, NodeRow, Suggestion } from '../../../../lab/explain/explanation.ts';
import type { PageExplanation } from '../../protocol.ts';
import { MessagesInFlight } from '../diagram/messages.tsx';
import { BranchBeside, chosen, type ExplainedItem, explain } from '../state/explanation.ts';
import { language } from '../state/preferences.ts';
import { seek } from '../state/seek.ts';
import { useExplanation } from '../state/use-explanation.ts';
import { branches, now, shown } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { moment, second } from '../timeline/format-time.ts';
import { taskActions } from './actions.ts';
import { ActionButton } from './menu.tsx';
import { RuleLink } from './rule-link.tsx';
import { WhatIfs, whatIfsOf } from './what-if.tsx';

export function Why(): JSX.Element {
  const subject = chosen.value;
  if (subject !== undefined) return <Answer subject={subject} />;
  return (
    <>
      <p class="soft">{texts.value.nothingChosen}</p>
      <MessagesInFlight />
    </>
  );
}

function Answer({ subject }: { readonly subject: NonNullable<typeof chosen.value> }): JSX.Element {
  const t = texts.value;
  const { name, question, task, branch } = subject;
  const dated = useExplanation(question, branch ?? shown.value, subject.at);
  if (dated === undefined) return <p class="soft">{t.thinking}</p>;
  const { at, answer } = dated;
  const asOf = (subject.at !== undefined || at !== now.value) && (
    <p class="soft as-of">
      <button type="button" class="go" onClick={() => seek(at)}>
        {t.asOf(at)}
      </button>
    </p>
  );
  if ('refused' in answer) {
    return (
      <div class="stack">
        {asOf}
        <h2>{name}</h2>
        <p>{t.cannotExplain}</p>
        <p class="soft" lang="en">
          {t.refusal(answer.refused)}
        </p>
      </div>
    );
  }
  // Pin the explanation to its time, so that the chain stays while the user goes through its causes.
  const goTo = (cause: number): void => {
    explain({ ...subject, at }, question);
    seek(cause);
  };
  return (
    <BranchBeside.Provider value={branch}>
      {branch !== undefined && (
        <p class="row as-of">
          <span class="ab b">B</span> {branches.value[branch]?.name}
        </p>
      )}
      {asOf}
      <ExplanationView subject={subject} explanation={answer} onCause={goTo} />
      {task !== undefined && answer.en.nodes === undefined && (
        <button type="button" class="quiet" onClick={() => explain(subject, `placement ${task}`)}>
          {t.whereElse}
        </button>
      )}
      {task !== undefined && branch === undefined && (
        <div class="actions">
          {taskActions(task).map((action) => (
            <ActionButton key={action.line} action={action} />
          ))}
        </div>
      )}
      {branch === undefined && <WhatIfs whatIfs={whatIfsOf(answer.en, task)} />}
    </BranchBeside.Provider>
  );
}

export function ExplanationView({
  subject,
  explanation: explained,
  onCause,
  isHeaded = true,
}: {
  readonly subject: ExplainedItem;
  readonly explanation: PageExplanation;
  /** Is called with the time of a cause that is clicked. */
  readonly onCause: (at: number) => void;
  /** Whether to show the summary line as a heading; default: true. */
  readonly isHeaded?: boolean;
}): JSX.Element {
  const t = texts.value;
  const { line, details, chain, data, faults, rule, next, ifOnly, suggestions, nodes } =
    explained[language.value];
  return (
    <div class="stack wide">
      {isHeaded && <h2>{line}</h2>}
      {data !== undefined && <p class="read">{data}</p>}
      {details?.map((text) => (
        <p key={text}>{text}</p>
      ))}
      <Chain chain={chain} onCause={onCause} />
      {faults !== undefined && (
        <>
          <h3 class="label">{t.faultsInForce}</h3>
          <Chain chain={faults} onCause={onCause} />
        </>
      )}
      {suggestions !== undefined && <Advice suggestions={suggestions} />}
      <dl class="facts">
        {next !== undefined && (
          <>
            <dt>{t.nextFact}</dt>
            <dd>{next}</dd>
          </>
        )}
        {ifOnly !== undefined && (
          <>
            <dt>{t.ifOnly}</dt>
            <dd>{ifOnly}</dd>
          </>
        )}
        {rule !== undefined && (
          <>
            <dt>{t.rule}</dt>
            <dd>
              {rule.text} <RuleLink key={rule.reference} reference={rule.reference} />
            </dd>
          </>
        )}
      </dl>
      {nodes !== undefined && nodes.length > 1 && <Nodes nodes={nodes} subject={subject} />}
    </div>
  );
}

/** The scheduler's verdict on each node. Clicking a node explains why it was not chosen. */
function Nodes({
  nodes,
  subject,
}: {
  readonly nodes: readonly NodeRow[];
  readonly subject: ExplainedItem;
}): JSX.Element {
  const t = texts.value;
  return (
    <table class="diff places">
      <caption class="label">{t.whereElse}</caption>
      <tbody>
        {nodes.map(({ node, chosen: isHere, rejected, reasons = rejected, ifOnly }) => (
          <tr key={node}>
            <th scope="row">
              {isHere ? (
                node
              ) : (
                <button
                  type="button"
                  class="go"
                  onClick={() => explain(subject, `why-not ${node} for ${subject.task ?? subject.name}`)}
                >
                  {node}
                </button>
              )}
            </th>
            <td>
              {rejected.length > 0 && !isHere ? reasons.join('; ') : isHere ? t.chosenNode : t.fits}
              {ifOnly !== undefined && <span class="soft">{t.would[ifOnly.outcome](ifOnly.changes)}</span>}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface ChainProps {
  readonly chain: readonly ExplanationLink[];
  readonly onCause: (at: number) => void;
}

/** The chain of causes, root first. */
function Chain({ chain, onCause }: ChainProps): JSX.Element {
  const t = texts.value;
  const here = chain.findLastIndex(({ at }) => at <= now.value);
  // Links that are less than 0.1 s apart need times with more digits.
  const isQuick = chain.some(({ at }, i) => i > 0 && at - (chain[i - 1]?.at ?? 0) < second / 10);
  return (
    <ol class="why">
      {chain.map(({ at, actor, sentence, root, event }, i) => (
        <li
          key={`${event} ${sentence}`}
          class={`${root === undefined ? '' : 'root'} ${i === here ? 'here' : ''}`}
        >
          <span class="who">
            <span>{root === undefined ? actor : t.roots[root]}</span>
            <time>{moment(at, isQuick ? 3 : 1)}</time>
          </span>
          <button type="button" class="go" onClick={() => onCause(at)}>
            {i === here ? <b>{sentence}</b> : sentence}
          </button>
        </li>
      ))}
    </ol>
  );
}

/** The fixes that an explanation suggests. Clicking one types its command. */
function Advice({ suggestions }: { readonly suggestions: readonly Suggestion[] }): JSX.Element {
  // Commands run in the current branch, so fixes for the comparison branch cannot be clicked.
  const isComparison = useContext(BranchBeside) !== undefined;
  return (
    <div class="stack tight">
      <h3 class="label">{texts.value.youCan}</h3>
      {suggestions.map(({ text, command, host }) =>
        command === undefined || isComparison ? (
          <p key={text} class="soft">
            {text} {command !== undefined && <code>{command}</code>}
          </p>
        ) : (
          <ActionButton
            key={text}
            action={{ what: text, line: command, ...(host !== undefined && { at: host }) }}
          />
        ),
      )}
    </div>
  );
}
