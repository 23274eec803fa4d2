// The controls that answer the questions of a check, and give the stack its name and its variables.

import type { JSX } from 'preact';
import type { Change } from '../../../../lab/fixes/change.ts';
import type { UnsetVariable } from '../../../../tools/project/load/variables.ts';
import type { CheckForm } from '../../check-protocol.ts';
import { texts } from '../texts/texts.ts';
import { type Check, checkAgain, fillIn } from './run.ts';

/** The list of variables starts collapsed if it is longer than this. */
const maxOpenVariables = 6;

/** The form of a check. It also appears after a failed check, if there are variables to set. */
export function Answers({ check }: { readonly check: Check }): JSX.Element | null {
  const t = texts.value.check;
  const { request, report, form } = check;
  const { changes = {}, name = request.name, variables = request.variables ?? {} } = form ?? {};
  const controls = report ? controlsOf(report.form) : [];
  const given = Object.keys(request.variables ?? {}).map((each) => ({ name: each }));
  const open = [...given, ...(report?.form.unset ?? check.unset ?? [])];
  if (report === undefined && open.length === 0) return null;
  const submit = (event: Event): void => {
    event.preventDefault();
    const values = Object.fromEntries(Object.entries(variables).filter(([, value]) => value !== ''));
    checkAgain(
      { ...check, request: { ...request, ...(name && { name }), variables: values } },
      controls.flatMap((control) => changes[keyOf(control)] ?? []),
    );
  };
  return (
    <form class="check-answers stack tight" aria-label={t.questions} onSubmit={submit}>
      <h3>{t.questions}</h3>
      {controls.map((control) => (
        <Question
          key={control.text}
          {...control}
          chosen={changes[keyOf(control)]}
          onChoose={(own) => fillIn(check, { changes: { ...changes, [keyOf(control)]: own } })}
        />
      ))}
      {open.length > 0 && (
        <Variables
          open={open}
          values={variables}
          onChange={(values) => fillIn(check, { variables: values })}
        />
      )}
      <div class="row">
        {report?.form.name !== undefined && (
          <label>
            {t.stackName}
            <input
              type="text"
              required
              pattern="[A-Za-z0-9][\w\-]*"
              title={t.nameFormat}
              autocapitalize="off"
              value={name ?? report.form.name}
              onInput={({ currentTarget }) => fillIn(check, { name: currentTarget.value })}
            />
          </label>
        )}
        <button type="submit" class="button second">
          {t.submit}
        </button>
      </div>
    </form>
  );
}

interface Control {
  /** The number of the question in the report. Absent if the report does not ask it. */
  readonly number?: number;
  readonly text: string;
  readonly answers: readonly CheckForm['questions'][number]['answers'][number][];
  /** What its fields show until the user has answered. */
  readonly initial: readonly Change[];
}

/** Identifies a question by its settings, because its number changes with a fix, and its text with the language. */
function keyOf({ initial }: Control): string {
  return JSON.stringify(initial.map(({ at, adds, value }) => (adds ? [at, value] : at)));
}

/** A control for each question. There is always one for the number of machines, even if no verdict depends on it. */
function controlsOf({ managers, workers, questions }: CheckForm): readonly Control[] {
  const size = Object.entries({ managers, workers }).map(([key, value]) => ({ at: [key], value }));
  const asked = questions.map(({ topic, text, answers }, i) => ({
    number: i + 1,
    text,
    answers,
    initial: topic === 'machines' ? size : answers[0].changes,
  }));
  if (questions.some(({ topic }) => topic === 'machines')) return asked;
  return [{ text: texts.value.check.howManyMachines, answers: [], initial: size }, ...asked];
}

interface QuestionProps extends Control {
  readonly chosen: readonly Change[] | undefined;
  readonly onChoose: (changes: readonly Change[]) => void;
}

function Question({ number, text, answers, initial, chosen, onChoose }: QuestionProps): JSX.Element {
  const t = texts.value.check;
  const shown = chosen ?? initial;
  const isChosen = (changes: readonly Change[]): boolean =>
    chosen !== undefined && (answers.length === 1 || JSON.stringify(changes) === JSON.stringify(chosen));
  return (
    <fieldset>
      <legend>
        {number !== undefined && <b>{t.question(number)}</b>} {text}
      </legend>
      <div class="row">
        {answers.map(({ label, changes }) => (
          <label key={label}>
            <input
              type="radio"
              name={`question ${number}`}
              checked={isChosen(changes)}
              onChange={() => onChoose(changes)}
            />
            {label}
          </label>
        ))}
        {shown.map((change, i) => (
          <Amount
            key={change.at.join()}
            change={change}
            initial={initial[i]}
            onChange={(value) => onChoose(shown.with(i, { ...change, value }))}
          />
        ))}
      </div>
    </fieldset>
  );
}

interface AmountProps {
  readonly change: Change;
  /** Decides the kind of field. */
  readonly initial: Change | undefined;
  readonly onChange: (value: string | number) => void;
}

/** The input field for a number, a size or a duration. It renders nothing for other values. */
function Amount({ change: { at, value }, initial, onChange }: AmountProps): JSX.Element | null {
  const names = new Map(Object.entries(texts.value.check.amounts));
  const isNumber = typeof initial?.value === 'number';
  if (!/^\d/.test(String(initial?.value))) return null;
  return (
    <label>
      {names.get(at.join()) ?? <code>{at.slice(1).join(' ')}</code>}
      <input
        {...(isNumber ? { type: 'number', min: at.join() === 'managers' ? 1 : 0 } : { type: 'text' })}
        required
        value={String(value)}
        onInput={({ currentTarget: { value: typed } }) =>
          onChange(isNumber && typed !== '' ? Number(typed) : typed)
        }
      />
    </label>
  );
}

interface VariablesProps {
  readonly open: readonly UnsetVariable[];
  readonly values: Readonly<Record<string, string>>;
  readonly onChange: (values: Readonly<Record<string, string>>) => void;
}

/** The fields of the variables. An empty field leaves its variable unset, and shows the value that is used instead. */
function Variables({ open, values, onChange }: VariablesProps): JSX.Element {
  return (
    <details open={open.length <= maxOpenVariables}>
      <summary>{texts.value.check.variables(open.length)}</summary>
      <div class="row">
        {open.map(({ name, standIn }) => (
          <label key={name}>
            <code>{name}</code>
            <input
              type="text"
              autocomplete="off"
              autocapitalize="off"
              spellcheck={false}
              placeholder={standIn}
              value={values[name] ?? ''}
              onInput={({ currentTarget }) => onChange({ ...values, [name]: currentTarget.value })}
            />
          </label>
        ))}
      </div>
    </details>
  );
}
