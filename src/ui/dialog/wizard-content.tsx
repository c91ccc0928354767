import {
  type ReactNode,
  type RefObject,
  type SyntheticEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { fieldOf, fieldsIn, isTextPart, isTimeToComplain } from './touched-fields.ts';
import { ComplaintContext } from './wizard-note.tsx';

export interface WizardContentProps {
  readonly box: RefObject<HTMLDivElement | null>;
  readonly titleId: string;
  /** Whether the user pressed Next on this page while it was disabled. */
  readonly wasTried: boolean;
  readonly children: ReactNode;
}

/** Wraps a wizard page's fields and tracks which ones the user has touched. It is remounted for each page. */
export function WizardContent({ box, titleId, wasTried, children }: WizardContentProps): ReactNode {
  const touched = useRef(new Set<Element>());
  const [isTime, setTime] = useState(false);
  const look = () => {
    if (box.current !== null && isTimeToComplain(fieldsIn(box.current, touched.current))) setTime(true);
  };
  useLayoutEffect(() => {
    if (box.current !== null && fieldsIn(box.current, touched.current).length === 0) setTime(true);
  }, [box]);
  useLayoutEffect(() => letScroll(box.current));
  const touch = (field: Element | null) => {
    if (field === null) return;
    touched.current.add(field);
    look();
  };
  const used = ({ target }: SyntheticEvent) => {
    if (!isTextPart(target)) touch(fieldOf(target));
  };
  return (
    <div
      className="c-wizard-content"
      ref={box}
      role="group"
      aria-labelledby={titleId}
      onBlur={({ target, relatedTarget }) => {
        const field = fieldOf(target);
        // Switching to another browser window should not trigger validation.
        if (document.hasFocus() && field?.contains(relatedTarget) === false) touch(field);
      }}
      onClickCapture={used}
      onKeyDownCapture={(event) => event.key !== 'Tab' && event.key !== 'Shift' && used(event)}
    >
      <ComplaintContext value={isTime || wasTried}>{children}</ComplaintContext>
    </div>
  );
}

const FOCUSABLE = ':is(a[href], button, input, select, textarea, [tabindex]):not(:disabled, [tabindex="-1"])';

/** Makes a page focusable if it has no focusable content, so that it can be scrolled with the keyboard. */
function letScroll(box: HTMLElement | null): void {
  if (box?.querySelector(FOCUSABLE) === null) box.tabIndex = 0;
  else box?.removeAttribute('tabindex');
}
