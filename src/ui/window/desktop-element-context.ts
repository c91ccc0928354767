import { createContext } from 'react';

/** The enclosing desktop element, including its taskbar, which bounds popovers. Null outside a desktop. */
export const DesktopElementContext = createContext<HTMLElement | null>(null);
