-- The undo log of the variables of libraries. Runs once, before `sandbox.lua`, and returns its functions by name.
--
-- The state of a library is all that its functions can reach: upvalues, tables and metatables. Each table of the state
-- is watched, and the first write of a call to one of its fields logs the old value. Upvalues that the code assigns to
-- are logged when a call begins. So a call costs what it changes, however large the state is.
local floor, next, rawget, rawset, tonumber, type = math.floor, next, rawget, rawset, tonumber, type
local getinfo, getupvalue, setupvalue = debug.getinfo, debug.getupvalue, debug.setupvalue
local getmetatable, setmetatable = debug.getmetatable, debug.setmetatable

local function weak()
    local table = {}
    setmetatable(table, {__mode = 'k'})
    return table
end

-- For a table, the function to call before a write. False for a function that was seen, and for parts of the sandbox.
local watched = weak()
-- For a function of the state, the numbers of its upvalues that may change.
local variables = weak()
-- Names of the upvalues that some code assigns to.
local assigned = {}
-- Entries of three values: a table, a key and the old value, or a function, the number of an upvalue and the old value.
local log, length = {}, 0
-- Length of the log when the running call began, and the keys that this call has logged, by table.
local begun, logged = 0, {}
-- The key under which a metatable is logged.
local META = {}

local journal = {dump = string.dump, watched = watched}

local function append(owner, key, old)
    log[length + 1], log[length + 2], log[length + 3] = owner, key, old
    length = length + 3
end

local function valueOf(owner, key)
    if type(owner) == 'function' then
        local _, value = getupvalue(owner, key)
        return value
    end
    if key == META then return getmetatable(owner) end
    return rawget(owner, key)
end

-- ---- Before writes ----

local function remember(table, key)
    if key == nil or key ~= key then return end -- the write fails
    local keys = logged[table]
    if not keys then
        keys = {}
        logged[table] = keys
    end
    if keys[key] then return end
    append(table, key, valueOf(table, key))
    keys[key] = true
end

local note

-- For a table with a metatable, whose `__newindex` may pass the write on to a table of the state.
local function forward(table, key)
    for _ = 1, 100 do -- Lua's own bound
        local meta = getmetatable(table)
        table = meta and rawget(meta, '__newindex')
        if type(table) ~= 'table' then return end
        if watched[table] == note then remember(table, key) end
    end
end

-- For a table of the state.
function note(table, key)
    remember(table, key)
    forward(table, key)
end

journal.remember = remember

function journal.beforeRawSet(table, key)
    if watched[table] == note then remember(table, key) end
end

function journal.beforeSetMetatable(table)
    if watched[table] == note then remember(table, META) else watched[table] = forward end
end

-- For a function of `table` that moves the elements from a position on; by default only the last.
function journal.beforeMove(list, position)
    if watched[list] ~= note then return end
    position = floor(tonumber(position) or #list)
    if not (position > -2 ^ 31 and position < 2 ^ 31) then position = 0 end -- C makes another number of it
    remember(list, position)
    remember(list, position + 1)
    for i = position + 2, #list + 1 do remember(list, i) end
end

-- ---- The state ----

-- Excludes a part of the sandbox from the state, with all its fields.
function journal.ignore(value)
    if type(value) ~= 'table' and type(value) ~= 'function' or watched[value] == false then return end
    watched[value] = false
    if type(value) == 'function' then return end
    for _, field in next, value do journal.ignore(field) end
end

function journal.assigns(name) assigned[name] = true end
function journal.forgetAssigned() assigned = {} end

local isObject = {table = true, ['function'] = true, thread = true}

-- Adds values to the state, with all that they reach. Returns whether any of the new ones can change, and whether the
-- log would miss such a change.
local function watch(work, count)
    local function reach(value)
        if not isObject[type(value)] or watched[value] == false or watched[value] == note then return end
        count = count + 1
        work[count] = value
        watched[value] = type(value) == 'table' and note
    end
    local roots = count
    count = 0
    for i = 1, roots do reach(work[i]) end
    local canChange, isHidden = false, false
    while count > 0 do
        local object = work[count]
        count = count - 1
        if type(object) == 'table' then
            canChange = true
            reach(getmetatable(object))
            for key, value in next, object do
                reach(key)
                reach(value)
            end
        elseif type(object) == 'thread' then
            isHidden = true
        else
            local info = getinfo(object, 'Su')
            if info.what == 'C' then
                -- The results of `coroutine.wrap` and `string.gmatch` have one and three upvalues, which are out of
                -- reach. The functions of `cjson.new` have two, and log their settings themselves.
                isHidden = isHidden or info.nups == 1 or info.nups == 3
            else
                for i = 1, info.nups do
                    local name, value = getupvalue(object, i)
                    reach(value)
                    if assigned[name] then
                        canChange = true
                        local numbers = variables[object] or {}
                        numbers[#numbers + 1] = i
                        variables[object] = numbers
                    end
                end
            end
        end
    end
    return canChange or isHidden, isHidden
end

function journal.watch(callback) return watch({callback}, 1) end

-- ---- Calls ----

function journal.begin()
    begun = length
    for owner, numbers in next, variables do
        for i = 1, #numbers do append(owner, numbers[i], valueOf(owner, numbers[i])) end
    end
end

-- Ends a call: the values that it has stored belong to the state now.
function journal.finish()
    if next(logged) then logged = {} end
    local stored, count = {}, 0
    for i = begun + 1, length, 3 do
        local key, value = log[i + 1], valueOf(log[i], log[i + 1])
        if isObject[type(key)] and key ~= META then count = count + 1 stored[count] = key end
        if isObject[type(value)] then count = count + 1 stored[count] = value end
    end
    if count > 0 then return watch(stored, count) end
end

-- The newest entry goes first: two functions may share an upvalue.
local function undo(to)
    logged = {}
    for i = length - 2, to + 1, -3 do
        local owner, key, old = log[i], log[i + 1], log[i + 2]
        log[i], log[i + 1], log[i + 2] = nil, nil, nil
        if type(owner) == 'function' then
            setupvalue(owner, key, old)
        elseif key == META then
            setmetatable(owner, old)
        elseif old ~= nil or rawget(owner, key) ~= nil then
            rawset(owner, key, old)
        end
    end
    length = to
end

function journal.undoCall() undo(begun) end
function journal.undoAll() undo(0) end
function journal.keepAll() log, length = {}, 0 end

return journal
