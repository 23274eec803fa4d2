// Raft's decisions in Chinese.

import type { LogEnd, VoteRefusal } from '../../../../simulation/manager/context.ts';
import type { SplitVote } from '../../view-model/view-model.ts';

export function refusalReason(voter: string, refusal: VoteRefusal): string {
  const end = ({ index, term }: LogEnd): string => `条目 ${index}（任期 ${term}）`;
  switch (refusal.reason) {
    case 'voted':
      return `它已投给${refusal.for === voter ? '自己' : ` ${refusal.for}`}`;
    case 'old log':
      return `对方的日志止于${end(refusal.candidate)}，自己的止于${end(refusal.own)}`;
    case 'has leader':
      return `${refusal.leader} 已赢得该任期`;
    case 'lease':
      return refusal.leader === voter
        ? '它仍是领导者'
        : `它在 ${refusal.seconds} 秒内收到过 ${refusal.leader} 的消息`;
    case 'later term':
      return `它已在任期 ${refusal.term}`;
  }
}

export function entryRange(first: number, last: number): string {
  return first === last ? `条目 ${first}` : `条目 ${first} 至 ${last}`;
}

export function votesText({ candidates, needed }: SplitVote): string {
  return `${candidates.map(({ name, votes }) => `${name} 得 ${votes} 票`).join('，')}，当选需要 ${needed} 票`;
}
