// The views of the playground that a lesson step, a link or an embedded page can name.

export const viewNames = ['machines', 'raft', 'log', 'update', 'network'] as const;

export type ViewName = (typeof viewNames)[number];

export function viewNamed(text: string | null): ViewName | undefined {
  return viewNames.find((name) => name === text);
}
