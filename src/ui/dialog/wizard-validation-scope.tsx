import {
  type ReactNode,
  type RefObject,
  type SyntheticEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import {
  findEnclosingField,
  isEditableTextInput,
  readFieldInteractionStates,
  shouldShowValidation,
} from './touched-fields.ts';
import { ShowValidationContext } from './wizard-error.tsx';

export interface WizardValidationScopeProps {
  readonly box: RefObject<HTMLDivElement | null>;
  readonly titleId: string;
  /** Whether the user pressed Next on this page while it was disabled. */
  readonly wasTried: boolean;
  readonly children: ReactNode;
}

/** Wraps a wizard page's fields and tracks which ones the user has touched. It is remounted for each page. */
export function WizardValidationScope({
  box,
  titleId,
  wasTried,
  children,
}: WizardValidationScopeProps): ReactNode {
  const touched = useRef(new Set<Element>());
  const [showValidation, setShowValidation] = useState(false);
  const updateValidation = () => {
    if (
      box.current !== null &&
      shouldShowValidation(readFieldInteractionStates(box.current, touched.current))
    )
      setShowValidation(true);
  };
  useLayoutEffect(() => {
    if (box.current !== null && readFieldInteractionStates(box.current, touched.current).length === 0)
      setShowValidation(true);
  }, [box]);
  useLayoutEffect(() => enableKeyboardScroll(box.current));
  const touch = (field: Element | null) => {
    if (field === null) return;
    touched.current.add(field);
    updateValidation();
  };
  const onInteract = ({ target }: SyntheticEvent) => {
    if (!isEditableTextInput(target)) touch(findEnclosingField(target));
  };
  return (
    <div
      className="c-wizard-content"
      ref={box}
      role="group"
      aria-labelledby={titleId}
      onBlur={({ target, relatedTarget }) => {
        const field = findEnclosingField(target);
        // Switching to another browser window should not trigger validation.
        if (document.hasFocus() && field?.contains(relatedTarget) === false) touch(field);
      }}
      onClickCapture={onInteract}
      onKeyDownCapture={(event) => event.key !== 'Tab' && event.key !== 'Shift' && onInteract(event)}
    >
      <ShowValidationContext value={showValidation || wasTried}>{children}</ShowValidationContext>
    </div>
  );
}

const FOCUSABLE = ':is(a[href], button, input, select, textarea, [tabindex]):not(:disabled, [tabindex="-1"])';

/** Makes a page focusable if it has no focusable content, so that it can be scrolled with the keyboard. */
function enableKeyboardScroll(box: HTMLElement | null): void {
  if (box?.querySelector(FOCUSABLE) === null) box.tabIndex = 0;
  else box?.removeAttribute('tabindex');
}
