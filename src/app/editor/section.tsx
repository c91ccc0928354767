import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

/** Moves focus to a section heading. Use it when the focused element is about to be removed. */
export function focusSection(id: string): void {
  document.getElementById(`editor-${id}`)?.focus({ preventScroll: true });
}

/** An editor section with a focusable heading. */
export function EditorSection(props: {
  readonly id: string;
  readonly title: string;
  readonly text?: string;
  readonly children: ReactNode;
}) {
  const id = `editor-${props.id}`;
  return (
    <section className="app-card editor-section" aria-labelledby={id}>
      <h2 id={id} tabIndex={-1}>
        {props.title}
      </h2>
      {props.text !== undefined && <p className="app-text">{props.text}</p>}
      {props.children}
    </section>
  );
}

/** A button that removes an item and moves focus to its section's heading. */
export function RemoveButton(props: {
  readonly name: string;
  readonly section: string;
  readonly onRemove: () => void;
}) {
  const { t } = useTranslation('editor');
  return (
    <button
      type="button"
      className="app-button"
      data-size="small"
      onClick={() => {
        props.onRemove();
        focusSection(props.section);
      }}
    >
      {t('objectives.remove', { name: props.name })}
    </button>
  );
}
