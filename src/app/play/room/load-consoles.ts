import '#ui/console.css';

/** Loads the consoles, which the rack room needs only when a server screen opens. */
export const loadConsoles = () => import('#consoles');
