/**
 * This page's URL with another query or fragment. Build every such URL here: a string that starts with `location.pathname`
 * names another host if the path starts with two slashes.
 */
export const addressWith = (parts: { search?: string; hash?: string }) => Object.assign(new URL(location.href), parts).href;
