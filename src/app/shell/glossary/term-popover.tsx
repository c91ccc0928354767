import { useId, useState } from 'react';
import { DialogTrigger, Popover, Pressable } from 'react-aria-components';
import { createPortal } from 'react-dom';
import { AriaLocaleProvider } from '#ui';
import { CodeText } from '../code-text.tsx';
import type { GlossaryTerm } from './glossary.ts';
import './term-popover.css';

/** The popover library sets the stacking order inline, so a style sheet cannot change it. */
const ABOVE_COACH = { zIndex: 100_003 };

/** Makes a term in running text open its definition when it is clicked, tapped or activated with a key. */
export function TermPopover({ term, children }: { readonly term: GlossaryTerm; readonly children: string }) {
  const [modal, setModal] = useState<Element | null>(null);
  return (
    <AriaLocaleProvider>
      <DialogTrigger>
        <Pressable onPressStart={({ target }) => setModal(target.closest('dialog'))}>
          {/* A button element cannot wrap across lines. */}
          <span className="glossary-term" role="button" tabIndex={0} data-term={term.id}>
            {children}
          </span>
        </Pressable>
        {modal === null ? <Definition term={term} /> : <DefinitionInModal term={term} modal={modal} />}
      </DialogTrigger>
    </AriaLocaleProvider>
  );
}

/**
 * Everything outside a modal `dialog` element is inert, so the popover must open inside it. The layer covers
 * the window, which keeps the dialog from clipping the popover.
 */
function DefinitionInModal({ term, modal }: { readonly term: GlossaryTerm; readonly modal: Element }) {
  const [layer, setLayer] = useState<Element | null>(null);
  return (
    <>
      {createPortal(<div ref={setLayer} className="glossary-layer" />, modal)}
      {layer !== null && <Definition term={term} container={layer} />}
    </>
  );
}

function Definition({ term, container }: { readonly term: GlossaryTerm; readonly container?: Element }) {
  const id = useId();
  return (
    <Popover
      className="glossary-popover"
      style={ABOVE_COACH}
      aria-labelledby={`${id}-name`}
      render={(props) => <div {...props} aria-describedby={`${id}-definition`} />}
      {...(container && { UNSTABLE_portalContainer: container })}
    >
      <strong id={`${id}-name`}>{term.name}</strong>
      <p id={`${id}-definition`}>
        <CodeText text={term.definition} />
      </p>
    </Popover>
  );
}
