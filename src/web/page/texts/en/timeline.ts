// English texts of the timeline.

import type { Happening } from '../../../protocol.ts';
import { moment } from '../../timeline/format-time.ts';
import { seconds } from './format.ts';

export const timelineTexts = {
  // Time.
  time: 'Time',
  play: 'Play',
  pause: 'Pause',
  eventBack: 'Previous event',
  eventOn: 'Next event',
  untilHappening: 'Run until something happens',
  speed: 'Speed',
  slowElections: 'Slow motion for elections',
  live: 'live',
  isPaused: 'time is paused',
  past: (back: number) => `${seconds(back)} ago`,
  replays: 'replaying',
  slowMotion: 'slow motion',
  isBehind: 'as fast as it can',
  inBoth: 'in both',
  secondsAt: (at: number) => moment(at, 1),
  termLed: (term: number, leader: string) => `term ${term}, ${leader} leads`,
  noLeaderFor: (time: number) => `no leader for ${seconds(time)}`,
  theyPart: 'they diverge here',
  /** The label of a flag on the timeline. */
  flag: (happening: Happening): string => {
    switch (happening.what) {
      case 'created':
        return `create ${happening.service}`;
      case 'removed':
        return `remove ${happening.service}`;
      case 'stack':
        return `${happening.change === 'created' ? 'deploy' : 'remove'} ${happening.stack}`;
      case 'scaled':
        return `scale ${happening.service} to ${happening.to}`;
      case 'updated':
        return `update ${happening.service}`;
      case 'power-lost':
        return `${happening.machine} loses power`;
      case 'power-back':
        return `${happening.machine} is back`;
      case 'cut-off':
        return `${happening.machine} is cut off`;
      case 'mended':
        return 'network restored';
      case 'fault':
        return happening.text;
      default:
        return '';
    }
  },
};
