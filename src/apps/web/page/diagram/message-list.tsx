// The Raft messages in flight with their contents, and the buttons that step through, drop and delay them.

import type { JSX } from 'preact';
import type { RaftMessageViewModel, SwarmView } from '../../../../lab/observe/view-model/view-model.ts';
import { explainFlight } from '../state/explanation.ts';
import { previewedLine, typeLine } from '../state/typing.ts';
import { tell } from '../state/worker-link.ts';
import { now, speed } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { isAnswer, kindOf, lostMessages } from './messages.tsx';
import { slowSpeed } from './motion.ts';

export function MessageList({ swarm }: { readonly swarm: SwarmView }): JSX.Element {
  const t = texts.value;
  const messages = speed.value < slowSpeed ? swarm.messages : [];
  return (
    <div class="in-flight">
      <div class="row">
        <button type="button" class="button second" onClick={() => tell({ kind: 'step', by: 'message' })}>
          {t.nextMessage}
        </button>
        <p>{speed.value < slowSpeed ? t.inFlight(messages.length, lostMessages(swarm)) : t.tooFast}</p>
      </div>
      {messages.length > 0 && (
        <ol aria-label={t.underWay}>
          {messages.map((message, i) => (
            <li key={message.seq}>
              <button
                type="button"
                class="what"
                onClick={() => explainFlight({ ...message, kind: kindOf(message) })}
              >
                <i class={isAnswer(kindOf(message)) ? 'reply' : ''}>{i + 1}</i>
                <span>
                  <b>
                    {message.from} → {message.to} {t.messageTypes[message.type]}
                  </b>{' '}
                  {t.messageFields(message)}
                  {message.due - now.value > 100_000 && `${t.comma}${t.arrivesIn(message.due - now.value)}`}
                </span>
              </button>
              <LineButton label={t.drop} line={`lab drop ${targetOf(message, messages)}`} />
              <LineButton label={t.delay} line={`lab delay ${targetOf(message, messages)} --by 2s`} />
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

/** The arguments that pick this message among those in flight. */
function targetOf(message: RaftMessageViewModel, all: readonly RaftMessageViewModel[]): string {
  const { from, to, type } = message;
  const skip = all
    .filter((each) => each.from === from && each.to === to && each.type === type)
    .indexOf(message);
  return `${from} ${to} --type ${type}${skip === 0 ? '' : ` --skip ${skip}`}`;
}

/** While time runs, the message would be gone before the command. */
function LineButton({ label, line }: { readonly label: string; readonly line: string }): JSX.Element {
  const preview = (text: string) => () => {
    previewedLine.value = text;
  };
  return (
    <button
      type="button"
      class="quiet"
      title={line}
      disabled={speed.value > 0}
      onPointerEnter={preview(line)}
      onPointerLeave={preview('')}
      onClick={() => typeLine(line)}
    >
      {label}
    </button>
  );
}
