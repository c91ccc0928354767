import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';

/** Renders a dialog outside the question's form, so that Enter in its controls does not submit the form. */
export const OutsideForm = ({ children }: { readonly children: ReactNode }) =>
  createPortal(children, document.querySelector('.app-screen') ?? document.body);
