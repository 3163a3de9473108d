-- Builds what scripts see. Runs once, with the functions that are written in Java, and those of `journal.lua`.
--
-- A script gets views of the tables of functions: empty tables that read through to the real ones and refuse writes.
-- So nothing that a script does to its globals outlives it. Returns the real table of globals, its view, the function
-- that gives errors their line, and the function that changes the globals for the code of functions.
local java, journal = ...
local getinfo, rawget, setmetatable, tostring, type = debug.getinfo, rawget, setmetatable, tostring, type

-- Java sets the locale of the machine. Scripts must write numbers and compare strings alike everywhere.
if os.setlocale() ~= 'C' then os.setlocale('C') end

local sealed = {}

local function view(table)
    local empty = setmetatable({}, {__index = table, __newindex = java.readonly, __metatable = sealed})
    java.protect(empty, table)
    journal.ignore(empty)
    journal.ignore(table)
    return empty
end

setmetatable(sealed, {__newindex = java.readonly, __metatable = sealed})
java.protect(sealed, {})

local globals = {_VERSION = _VERSION}
for _, name in ipairs {
    'assert', 'error', 'gcinfo', 'getmetatable', 'ipairs', 'next', 'rawequal', 'select', 'tonumber', 'tostring',
    'type', 'unpack',
} do
    globals[name] = _G[name]
end
for name, value in pairs(java.base) do globals[name] = value end

for name, value in pairs(java.math) do math[name] = value end
string.rep = java.string.rep
string.dump = nil -- gives bytecode, which nothing here runs

-- A wrapper calls Lua's own function by its name, which Lua puts into errors. Function `place` below does the rest.

-- Lua's own functions trust their arguments: a long pattern overflows the stack, a long range the numbers of C.
-- A search cannot be interrupted, so a guard looks first how long it takes.
local find, match, gsub, gmatch, sub = string.find, string.match, string.gsub, string.gmatch, string.sub
local error, getmetatable, tonumber, guard = error, getmetatable, tonumber, java.string
local function check(pattern)
    if type(pattern) == 'string' and #pattern > 1000 and find(pattern, '[%^$*+?.()[%%-]') then
        error('pattern too complex', 3)
    end
end
function string.find(...)
    local _, pattern, _, isPlain = ...
    if not isPlain then check(pattern) end
    guard.find(...)
    return find(...)
end
function string.match(...)
    local _, pattern = ...
    check(pattern)
    guard.match(...)
    return match(...)
end
function string.gsub(...)
    local _, pattern = ...
    check(pattern)
    guard.gsub(...)
    return gsub(...)
end
local isText = {string = true, number = true}
function string.gmatch(...)
    local text, pattern = ...
    if not isText[type(text)] or not isText[type(pattern)] then return gmatch(...) end
    check(pattern)
    local step, offset, count = gmatch(text, pattern), 0, 0
    return function()
        if count == 0 then offset, count = guard.gmatch(text, pattern, offset) end
        count = count - 1
        return step()
    end
end
string.gfind = string.gmatch

local unpack = unpack
function globals.unpack(...) -- each further argument of ours would leave room for one result less
    local list, from, to = ...
    if type(list) == 'table' and (tonumber(to) or #list) - (tonumber(from) or 1) >= 7999 then
        error('too many results to unpack', 2)
    end
    return unpack(...)
end

-- The functions that change a list. Lua's own ones write behind the back of a view, and cannot be interrupted.
local insert, remove, setn, sort = table.insert, table.remove, table.setn, table.sort
local function enter(list)
    if getmetatable(list) == sealed then java.readonly() end
    if type(list) == 'table' and #list > 100000 then java.look() end
end
local watched, beforeMove, select = journal.watched, journal.beforeMove, select
function table.insert(...)
    enter(...)
    local list, position = ...
    if watched[list] then beforeMove(list, select('#', ...) > 2 and position) end
    return insert(...)
end
function table.remove(...)
    enter(...)
    if watched[(...)] then beforeMove(...) end
    return remove(...)
end
function table.setn(...) enter(...) return setn(...) end
-- A long list, or one with long strings, is sorted by a function of Lua, which can be interrupted.
local function isLess(a, b) return a < b end
local function isLessAndLook(a, b)
    java.look()
    return a < b
end
function table.sort(...)
    enter(...)
    local list, isBefore = ...
    if watched[list] then beforeMove(list, 1) end
    if isBefore or type(list) ~= 'table' then return sort(...) end
    local bytes = 0
    for i = 1, #list do
        local value = list[i]
        if type(value) == 'string' then bytes = bytes + #value end
    end
    if bytes > 10000000 then return sort(list, isLessAndLook) end
    if #list > 100000 then return sort(list, isLess) end
    return sort(list)
end

local create, wrap = coroutine.create, coroutine.wrap
function coroutine.create(...) java.look() return create(...) end
function coroutine.wrap(...) java.look() return wrap(...) end
getmetatable('').__metatable = view {__index = view(string)}

local function library(name, functions) globals[name] = view(functions) end

library('string', string)
library('table', table)
library('math', math)
library('coroutine', coroutine)
library('os', {clock = os.clock})
for _, name in ipairs {'redis', 'cjson', 'cmsgpack', 'struct', 'bit'} do library(name, java[name]) end

setmetatable(globals, {__index = java.absent})
globals._G = {}
local access = {__index = globals, __newindex = java.readonly, __metatable = sealed}
setmetatable(globals._G, access)
java.protect(globals._G, globals)
journal.ignore {globals, java, sealed}

-- Write barriers read the watched tables through a value that shows none of them.
if java.watchedName then
    local proxy = newproxy(true)
    getmetatable(proxy).__index = watched
    getmetatable(proxy).__metatable = sealed
    rawset(globals._G, java.watchedName, proxy)
end

-- While the code of functions is loaded, it sees only this.
local loading = setmetatable({redis = view(setmetatable(java.loading, {__index = java.absent}))}, {__index = java.absent})
local function load(isLoading) access.__index = isLoading and loading or globals end

-- Gives an error the line of the script. An error in a function of this file is one of the function's caller.
local function place(err)
    local level = 2
    local info = getinfo(level, 'Sl')
    if info and info.what == 'C' then
        level = 3
        info = getinfo(level, 'Sl')
    end
    if info and info.source == '=sandbox' then
        repeat
            level = level + 1
            info = getinfo(level, 'Sl')
        until not info or info.currentline > 0 and info.source ~= '=sandbox'
        local _, last = find(type(err) == 'string' and err or '', '^sandbox:%d+: ')
        if last then err = (info and info.short_src .. ':' .. info.currentline .. ': ' or '') .. sub(err, last + 1) end
    end
    -- A new table: a run that is ended from outside raises any value, perhaps a table of its library.
    local text
    if type(err) == 'table' then text = rawget(err, 'err') else text = 'ERR ' .. tostring(err) end
    return {err = text, source = info and info.source, line = info and info.currentline}
end

return globals, globals._G, place, load
