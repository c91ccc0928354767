import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';

/**
 * Renders a dialog outside its panel. A narrow window hides the panel, and a hidden modal dialog blocks the
 * page.
 */
export const PagePortal = ({ children }: { readonly children: ReactNode }) =>
  createPortal(children, document.querySelector('.app-screen') ?? document.body);
