// Animates a packet once along the path of a request in the network map. Between machines, it is wrapped in VXLAN.

import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { TraceStep } from '../../../../../lab/observe/view-model/network/network-view.ts';
import { isPacketMoving } from '../../state/network.ts';
import type { Place } from '../ring-layout.ts';
import { type Line, pathOf } from './lines.tsx';

/** A part of the path on which the packet looks the same: either wrapped in VXLAN or not. */
interface Leg {
  readonly corners: readonly Place[];
  readonly isWrapped: boolean;
}

/** Wall-clock milliseconds. A wrapped packet also rests while it is wrapped and unwrapped. */
const timePerPixel = 4;
const wrappingTime = 1_000;

interface MovingPacketProps {
  readonly lines: readonly Line[];
  /** The step whose addresses the packet shows, if any. */
  readonly labelled: TraceStep | undefined;
}

export function MovingPacket({ lines, labelled }: MovingPacketProps): JSX.Element {
  const legs = lines.flatMap(legsOf).filter(({ corners }) => corners.length > 1);
  const times = legs.map(
    ({ corners, isWrapped }) => lengthOf(corners) * timePerPixel + (isWrapped ? wrappingTime : 0),
  );
  const total = times.reduce((sum, time) => sum + time, 0);
  useLayoutEffect(() => {
    const stop = (): void => {
      isPacketMoving.value = false;
    };
    isPacketMoving.value = total > 0;
    const timer = setTimeout(stop, total);
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [total > 0]);
  const packet = labelled?.kind === 'tunnel' ? labelled.packet : undefined;
  return (
    <div aria-hidden="true" class="net-motion">
      {legs.map(({ corners, isWrapped }, i) => (
        <span
          key={i}
          class={`net-token ${isWrapped ? 'wrapped' : ''}`}
          style={{
            offsetPath: `path("${pathOf(corners)}")`,
            animationDuration: `${times[i]}ms`,
            animationDelay: `${times.slice(0, i).reduce((sum, time) => sum + time, 0)}ms`,
          }}
        >
          {isWrapped && packet?.outer.to}
          <i>{packet?.inner.to}</i>
        </span>
      ))}
    </div>
  );
}

function legsOf({ step, corners, onWire }: Line): readonly Leg[] {
  // A failure has no leg, because the packet is lost where the previous step ends. The exception is a packet for an
  // unknown address, which travels on.
  if (step.kind === 'failure' && step.failure.why !== 'no machine') return [];
  if (step.kind !== 'tunnel' || onWire === undefined) return [{ corners, isWrapped: false }];
  const start = corners.findIndex(({ x, y }) => x === onWire[0].x && y === onWire[0].y);
  return [
    { corners: corners.slice(0, start + 1), isWrapped: false },
    { corners: corners.slice(start), isWrapped: true },
  ];
}

function lengthOf(corners: readonly Place[]): number {
  const distances = corners.map(({ x, y }, i) =>
    Math.hypot(x - (corners[i - 1]?.x ?? x), y - (corners[i - 1]?.y ?? y)),
  );
  return distances.reduce((sum, distance) => sum + distance, 0);
}
