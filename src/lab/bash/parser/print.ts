// Prints commands in the layout of `declare -f`. Words stay as they were written.

import { singleQuoted } from '../quote.ts';
import type {
  Assignment,
  Command,
  CommandNode,
  Redirection,
  StatementNode,
  Statements,
  WordNode,
} from './tree.ts';

export function commandText(command: CommandNode): string {
  const printer = new Printer();
  return printer.command(command) + printer.takeDocuments();
}

/** Without its `&`. */
export function statementText(statement: StatementNode): string {
  return new Printer().statement(statement);
}

function assignmentText({ name, append, value, array }: Assignment): string {
  return `${name}${append ? '+' : ''}=${array === null ? value?.text : `(${wordsText(array)})`}`;
}

function wordsText(words: readonly WordNode[], separator = ' '): string {
  return words.map(({ text }) => text).join(separator);
}

/** Its methods must be called in the order of the text, because a line break brings the pending here-documents. */
class Printer {
  #depth = 0;
  readonly #documents: string[] = [];

  takeDocuments(): string {
    return this.#documents.splice(0).join('');
  }

  statement({ pipelines, operators }: StatementNode): string {
    const texts = pipelines.map(({ commands, negated, timed }, i) => {
      const stages = commands.map((command) => this.command(command)).join(' | ');
      return [operators[i - 1], timed && 'time', negated && '!', stages].filter(Boolean).join(' ');
    });
    return texts.join(' ');
  }

  command(command: CommandNode): string {
    const text = this.#withoutRedirections(command);
    return [text, ...command.redirections.map((each) => this.#redirection(each))].join(' ');
  }

  #withoutRedirections(command: CommandNode): string {
    switch (command.type) {
      case 'SimpleCommand': {
        const { assignments, name, args } = command;
        const words = name === null ? [] : [wordsText([name, ...args])];
        return [...assignments.map(assignmentText), ...words].join(' ');
      }
      case 'FunctionDef':
        return `${this.#depth > 0 ? 'function ' : ''}${command.name} () ${this.#break()}${this.command(command.body)}`;
      case 'Group':
        return `{ ${this.#block(command.body, '')}}`;
      case 'Subshell':
        return `( ${this.#list(command.body, '')} )`;
      case 'If':
        return this.#if(command);
      case 'While':
      case 'Until':
        return `${command.type.toLowerCase()} ${this.#list(command.condition)} do${this.#block(command.body)}done`;
      case 'For':
      case 'Select': {
        const words = command.words === null ? '"$@"' : wordsText(command.words);
        return `${command.type.toLowerCase()} ${command.variable} in ${words};${this.#break()}do${this.#block(command.body)}done`;
      }
      case 'CStyleFor': {
        const { init, condition, update, body } = command;
        return `for ((${init.text}; ${condition.text}; ${update.text}))${this.#break()}do${this.#block(body)}done`;
      }
      case 'Case':
        return this.#case(command);
      case 'ArithmeticCommand':
        return `((${command.expression.text}))`;
      case 'ConditionalCommand':
        return command.text;
    }
  }

  #if({ clauses, elseBody }: Command<'If'>): string {
    const branches = clauses.map(
      ({ condition, body }) => `${this.#list(condition)} then${this.#block(body)}`,
    );
    return `if ${branches.join('elif ')}${elseBody === null ? '' : `else${this.#block(elseBody)}`}fi`;
  }

  #case({ word, items }: Command<'Case'>): string {
    this.#depth += 1;
    const branches = items.map(
      ({ patterns, body, terminator }) =>
        `${this.#break()}${wordsText(patterns, ' | ')})${this.#block(body, '')}${terminator}`,
    );
    this.#depth -= 1;
    return `case ${word.text} in ${branches.join('')}${this.#break()}esac`;
  }

  #break(): string {
    return `${this.takeDocuments()}\n${'    '.repeat(this.#depth)}`;
  }

  #block(statements: Statements, end = ';'): string {
    this.#depth += 1;
    const text = this.#break() + this.#list(statements, end);
    this.#depth -= 1;
    return text + this.#break();
  }

  #list(statements: Statements, end = ';'): string {
    let text = '';
    for (const [i, statement] of statements.entries()) {
      if (i > 0) text += this.#break();
      text += this.statement(statement);
      if (statement.background) text += ' &';
      else text += i === statements.length - 1 ? end : ';';
    }
    return text;
  }

  #redirection({ fd, fdVariable, operator, target }: Redirection): string {
    const start = `${fdVariable === undefined ? (fd ?? '') : `{${fdVariable}}`}${operator}`;
    if (target.type === 'Word') return `${start}${operator.endsWith('&') ? '' : ' '}${target.text}`;
    this.#documents.push(`\n${target.content.text}${target.delimiter}`);
    return start + (target.quoted ? singleQuoted(target.delimiter) : target.delimiter);
  }
}
