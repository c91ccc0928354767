import { useId, useState } from 'react';
import { Dialog, DialogTrigger, Popover, Pressable } from 'react-aria-components';
import { AriaLocaleProvider } from '#ui';
import type { GlossaryTerm } from './glossary.ts';
import './term-popover.css';

/** Makes a term in running text open its definition when it is clicked, tapped or activated with a key. */
export function TermPopover({ term, children }: { readonly term: GlossaryTerm; readonly children: string }) {
  const id = useId();
  // Everything outside a modal `dialog` element is inert and covered by it, so the popover must open inside.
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
        <Popover
          className="glossary-popover"
          {...(modal === null ? {} : { UNSTABLE_portalContainer: modal, boundaryElement: modal })}
        >
          <Dialog aria-labelledby={`${id}-name`} aria-describedby={`${id}-definition`}>
            <strong id={`${id}-name`}>{term.name}</strong>
            <p id={`${id}-definition`}>{term.definition}</p>
          </Dialog>
        </Popover>
      </DialogTrigger>
    </AriaLocaleProvider>
  );
}
