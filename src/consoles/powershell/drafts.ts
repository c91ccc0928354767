import type { EditorDraft, Session } from '#session';

export const findDraft = ({ workspace }: Session, node: string): EditorDraft | undefined =>
  workspace.get().drafts.find((draft) => draft.node === node);

/** Keeps the unsaved text of a server's editor with the run. Null discards it. */
export function setDraft(
  { workspace }: Session,
  node: string,
  draft: Omit<EditorDraft, 'node'> | null,
): void {
  const { files, drafts } = workspace.get();
  const others = drafts.filter((other) => other.node !== node);
  workspace.set({ files, drafts: draft === null ? others : [...others, { ...draft, node }] });
}
