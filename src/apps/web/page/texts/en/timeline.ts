// English texts of the timeline.

import type { TimelineEvent } from '../../../protocol.ts';
import { moment } from '../../timeline/format-time.ts';
import { seconds } from './format.ts';

export const timelineTexts = {
  // Time.
  time: 'Time',
  play: 'Play',
  pause: 'Pause',
  eventBack: 'Previous event',
  eventOn: 'Next event',
  untilEvent: 'Run until something happens',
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
  leaderIs: (leader: string) => `${leader} leads`,
  termLed: (term: number, leader: string) => `term ${term}, ${leader} leads`,
  noLeaderFor: (time: number) => `no leader for ${seconds(time)}`,
  theyPart: 'they diverge here',
  /** The label of a flag on the timeline. */
  flag: (timelineEvent: TimelineEvent): string => {
    switch (timelineEvent.what) {
      case 'created':
        return `create ${timelineEvent.service}`;
      case 'removed':
        return `remove ${timelineEvent.service}`;
      case 'stack':
        return `${timelineEvent.change === 'created' ? 'deploy' : 'remove'} ${timelineEvent.stack}`;
      case 'scaled':
        return `scale ${timelineEvent.service} to ${timelineEvent.to}`;
      case 'updated':
        return `update ${timelineEvent.service}`;
      case 'rolled-back':
        return `${timelineEvent.by === 'user' ? 'roll back' : 'automatic rollback of'} ${timelineEvent.service}`;
      case 'split':
        return 'split vote';
      case 'discarded':
        return `entry ${timelineEvent.first} discarded`;
      case 'power-lost':
        return `${timelineEvent.machine} loses power`;
      case 'power-back':
        return `${timelineEvent.machine} is back`;
      case 'daemon-stopped':
        return `Docker stops on ${timelineEvent.machine}`;
      case 'daemon-started':
        return `Docker starts on ${timelineEvent.machine}`;
      case 'cut-off':
        return `${timelineEvent.machine} is cut off`;
      case 'healed':
        return 'network restored';
      case 'fault':
        return timelineEvent.text;
      default:
        return '';
    }
  },
};
