// The lane of the timeline that has the outages of all properties, and their violations.

import type { JSX } from 'preact';
import { violationsIn } from '../../property-view.ts';
import { end, marks } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { moment } from './format-time.ts';
import { widthOf } from './track-layout.ts';

/** The room that the lane takes on a wide screen, in pixels. */
export const laneHeight = 20;
/** The least width of a label, in pixels. If there is less room beside the outage, the label covers a part of it. */
const minLabelWidth = 80;

interface LaneProps {
  /** The time at the right end. */
  readonly range: number;
  readonly width: number;
  /** The vertical position of the lane's middle. */
  readonly y: number;
  readonly words: boolean;
}

export function PropertyLane({ range, width, y, words }: LaneProps): JSX.Element {
  const t = texts.value;
  const { properties = [] } = marks.value;
  const xOf = (at: number): number => (at / range) * width;
  const violations = violationsIn(properties);
  const [first] = violations;
  const lastOutage = properties.find(({ failure }) => failure === first)?.outages.at(-1);
  const from = Math.min(...properties.map(({ statedAt }) => statedAt));
  return (
    <g class="property-lane">
      {words && <path class="stated" d={`M${xOf(from)} ${y}H${xOf(end.value)}`} />}
      {properties.flatMap(({ text, outages, endedAt = end.value }, i) =>
        outages.map(({ from, to = endedAt }) => (
          <rect
            key={`${i} ${from}`}
            class="outage"
            x={xOf(from)}
            y={y - 5}
            width={Math.max(2, xOf(to - from))}
            height={10}
          >
            <title>{t.outageOf(text, to - from)}</title>
          </rect>
        )),
      )}
      {violations.map(({ at, property }, i) => (
        <g key={i} class="violated" transform={`translate(${xOf(at)} ${y})`}>
          <title>{`${moment(at, 1)} ${t.violatedLabel(property)}`}</title>
          <circle r={7} />
          <path d="M-2.5 -2.5l5 5m0-5l-5 5" />
        </g>
      ))}
      {first !== undefined && words && (
        <Label
          text={t.violatedLabel(first.property)}
          from={xOf(lastOutage?.from ?? first.at)}
          to={xOf(first.at)}
          y={y + 4}
          width={width}
        />
      )}
    </g>
  );
}

interface LabelProps {
  readonly text: string;
  /** Where the outage began, and where it violated the property. */
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly width: number;
}

/** Draws a label to the right of the outage if it fits there, and otherwise on the side with more room. */
function Label({ text, from, to, y, width }: LabelProps): JSX.Element {
  const needs = widthOf(text) * 1.2 + 12;
  const isRight = to + needs <= width || from < width - to;
  const room = Math.max(minLabelWidth, isRight ? width - to : from);
  return (
    <text
      class="text bad"
      x={isRight ? width - room + 12 : room - 12}
      y={y}
      text-anchor={isRight ? 'start' : 'end'}
    >
      {room >= needs ? text : `${text.slice(0, Math.floor((text.length * room) / needs) - 1)}…`}
    </text>
  );
}
