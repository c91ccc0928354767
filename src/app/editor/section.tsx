import { createContext, type ReactNode, useContext } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton } from '../shell/controls/button.tsx';
import { Card } from '../shell/controls/card.tsx';
import { FieldErrors } from '../shell/controls/field.tsx';
import { useFieldErrors } from './field-errors.tsx';

/** Moves focus to a section heading. Use it when the focused element is about to be removed. */
export function focusSection(id: string): void {
  document.getElementById(`editor-${id}`)?.focus({ preventScroll: true });
}

/** An editor section with a focusable heading. */
export function EditorSection(props: {
  readonly id: string;
  readonly title: string;
  readonly text?: string;
  /** The keys of the values whose errors the section shows if no field does. */
  readonly values?: readonly string[];
  readonly children: ReactNode;
}) {
  const id = `editor-${props.id}`;
  const errors = useFieldErrors(props.values ?? [], { elementId: id, label: props.title, isSection: true });
  return (
    <Card as="section" className="editor-section" aria-labelledby={id}>
      <h2 id={id} tabIndex={-1} aria-describedby={errors.length > 0 ? `${id}-error` : undefined}>
        {props.title}
      </h2>
      {props.text !== undefined && <p className="app-text">{props.text}</p>}
      <FieldErrors id={`${id}-error`} messages={errors} />
      {props.children}
    </Card>
  );
}

/** A section's numbered items, followed by the button that adds one. `children` are the list items. */
export function EditorList(props: {
  readonly addLabel: string;
  readonly onAdd: () => void;
  readonly children: ReactNode;
}) {
  return (
    <>
      <ol className="editor-list">{props.children}</ol>
      <div className="app-row">
        <ActionButton onPress={props.onAdd}>{props.addLabel}</ActionButton>
      </div>
    </>
  );
}

const ItemNames = createContext<readonly string[]>([]);

/** Returns the names of the enclosing items, such as "Objective 2" and "Step 1". */
export const useItemNames = (): readonly string[] => useContext(ItemNames);

/** The fields of one objective, step or fault. */
export function EditorItem({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <fieldset className="editor-item">
      <legend>{name}</legend>
      <ItemNames value={[...useItemNames(), name]}>{children}</ItemNames>
    </fieldset>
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
    <ActionButton
      size="small"
      onPress={() => {
        props.onRemove();
        focusSection(props.section);
      }}
    >
      {t('objectives.remove', { name: props.name })}
    </ActionButton>
  );
}
