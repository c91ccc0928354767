/** These IDs stand in for a module ID in a link to the course map, so no module can use them. */
export const CORE_ROUTE_ID = 'core';
export const LIBRARY_ID = 'library';

/** Returns the route to the course map or, with an ID, to a learning route, the library or one of its modules. */
export const courseRoute = (moduleId?: string) =>
  ({ screen: 'course', unknown: null, ...(moduleId !== undefined && { moduleId }) }) as const;
